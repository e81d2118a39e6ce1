/**
 * Sends appends in few requests: while some are in flight, further ones gather and go together. The appends to a topic
 * keep their order, because only one request at a time has events for it. So do the appends with a time across all
 * topics, because an overtaken one would be out of order. A request has either a batch, which the server stores
 * atomically, or a series, whose appends keep their order and each get their own outcome. A call `gathers` if it may
 * share a batch, and a part is an append to one topic.
 */
import type { AbortSignalLike, GoetheError, Receipt } from '@goethe/core'
import { onAbort } from '@goethe/core/internal/api'
import { type AppendPart, type AppendReceipt, bytesOfChanges } from '@goethe/core/internal/append'
import { abortedError, producerResultsMax } from '@goethe/core/internal/basics'
import { rejectionAtCaller } from '@goethe/core/internal/support'
import { neverSent } from '../../append/append-errors.js'
import { hasTime, isRepeatable } from '../../append/append-traits.js'
import { ProducerPool } from '../../append/producer-pool.js'
import type { Requests } from '../requests.js'
import { uniqueName } from '../unique-name.js'
import { jsonBytesMax } from './append-request.js'
import { AppendSeries } from './append-series.js'
import { BatchAttempts } from './batch-attempts.js'
import type { Call } from './batch.js'

/** Requests in flight. Browsers open few connections to a server, and readers need some. */
const requestsMax = 3

/** The payload bytes and events of a request, unless a single append has more. */
const batchBytesMax = 1024 * 1024
const batchEventsMax = 4096

/**
 * Appends with a time to one topic in a request. Each has a sequence of its own, of which a server
 * remembers 64 for each topic; those between them may need as many.
 */
const batchTimesMax = 30

/** The appends of a series. A server takes no more. */
const seriesMax = 100

/** Appends with a time all count as appends to this topic too. No real topic has this name. */
const timedTopic = '*'

/** All appends of a request share the deadline of the first, so the others come soon after it. */
const gatherMs = 1000

/** How many appends that have to wait are skipped to find one that may go. */
const skippedMax = 1000

export class AppendSender {
  readonly #requests: Requests
  readonly #producers: ProducerPool | undefined
  readonly #series: AppendSeries
  #waiting: Call[] = []
  /** Ends the wait for the signal of an append. */
  readonly #listening = new WeakMap<Call, () => void>()
  /** The topics for which events are in flight. */
  readonly #busy = new Set<string>()
  #inFlight = 0
  #isScheduled = false
  #onIdle: (() => void) | undefined

  constructor(requests: Requests) {
    this.#requests = requests
    this.#producers = requests.options.idempotent ? new ProducerPool(uniqueName()) : undefined
    this.#series = new AppendSeries(requests)
    requests.gate.onOpen(() => this.#schedule())
  }

  append(part: AppendPart, signal?: AbortSignalLike): Promise<Receipt> {
    const { expect, unless, keepRecords } = part
    // A batch succeeds or fails as a whole, and gets the client's producer. So an append goes alone if it has a
    // condition, or its own producer or keys (`isRepeatable`).
    const gathers =
      (expect ?? unless ?? keepRecords) === undefined &&
      !isRepeatable(part) &&
      kindOf(part) !== 'mixed'
    return this.#add([part], gathers, signal, (receipts) => receipts[0]!)
  }

  appendAll(parts: readonly AppendPart[], signal?: AbortSignalLike): Promise<Receipt[]> {
    return this.#add(parts, false, signal, (receipts) => receipts)
  }

  /** Resolves when no append waits for an answer. */
  idle(): Promise<void> {
    return new Promise((resolve) => {
      this.#onIdle = resolve
      this.#noteIdle()
    })
  }

  /** Rejects the appends that were never sent. */
  refuseUnsent(error: GoetheError): void {
    for (const call of this.#waiting.splice(0)) {
      this.#listening.get(call)?.()
      call.reject(error)
    }
    this.#noteIdle()
  }

  #add<Result>(
    parts: readonly AppendPart[],
    gathers: boolean,
    signal: AbortSignalLike | undefined,
    resultOf: (receipts: AppendReceipt[]) => Result,
  ): Promise<Result> {
    if (signal?.aborted === true) return Promise.reject(abortedError(signal))
    return new Promise((resolve) => {
      const call: Call = {
        parts,
        topics: topicsOf(parts),
        gathers,
        bytes: bytesOf(parts),
        deadline: this.#requests.deadline(),
        resolve: (receipts) => resolve(resultOf(receipts)),
        reject: (error) => resolve(rejectionAtCaller(error)),
      }
      this.#waiting.push(call)
      if (signal !== undefined) this.#cancelWith(signal, call)
      this.#schedule()
    })
  }

  /** Removes an append that was not sent yet when the signal fires. */
  #cancelWith(signal: AbortSignalLike, call: Call): void {
    const stopListening = onAbort(signal, () => {
      const at = this.#waiting.indexOf(call)
      if (at === -1) return
      this.#waiting.splice(at, 1)
      call.reject(abortedError(signal))
      this.#noteIdle()
    })
    this.#listening.set(call, stopListening)
  }

  /** Collects the appends of one turn before it sends them. */
  #schedule(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    void Promise.resolve().then(() => {
      this.#isScheduled = false
      this.#rejectExpired()
      while (this.#inFlight < requestsMax && !this.#requests.gate.closed) {
        const calls = this.#take()
        if (calls.length === 0) break
        void this.#send([calls, ...this.#takeFollowers(calls[0]!).map((call) => [call])])
      }
      this.#noteIdle()
    })
  }

  /** An expired append must not join a batch, whose other appends would share its deadline. */
  #rejectExpired(): void {
    const nowMs = this.#requests.options.nowMs()
    const live = this.#waiting.findIndex(({ deadline }) => deadline > nowMs)
    if (live === 0) return
    for (const call of this.#waiting.splice(0, live === -1 ? Infinity : live)) {
      this.#listening.get(call)?.()
      call.reject(neverSent(undefined))
    }
  }

  /** Removes and returns the next appends that may go together. */
  #take(): Call[] {
    const taken: Call[] = []
    const skipped: Call[] = []
    const blocked = new Set(this.#busy)
    const times = new Map<string, number>()
    let [at, bytes, events] = [0, 0, 0]
    while (at < this.#waiting.length && skipped.length < skippedMax) {
      const call = this.#waiting[at++]!
      const [first] = taken
      const isNext = !call.topics.some((topic) => blocked.has(topic))
      if (isNext && (first === undefined || mayJoin(call, first, { bytes, events, times }))) {
        taken.push(call)
        bytes += call.bytes
        for (const part of call.parts) {
          events += eventsOf(part)
          if (hasTime(part)) times.set(part.topic, (times.get(part.topic) ?? 0) + 1)
        }
        this.#listening.get(call)?.()
        if (!call.gathers) break
      } else {
        skipped.push(call)
        for (const topic of call.topics) blocked.add(topic)
      }
    }
    this.#waiting = [...skipped, ...this.#waiting.slice(at)]
    return taken
  }

  /**
   * Removes and returns the appends that form a series with one that has keys, or a time and conditions. Later appends
   * would have to wait for its response. An append with a signal stays in the queue, where it can still be aborted. So
   * do consecutive appends without conditions, which can share one batch and one commit.
   */
  #takeFollowers(first: Call): Call[] {
    const leads =
      first.topics.includes(timedTopic) || first.parts.some(({ keys }) => keys !== undefined)
    if (first.gathers || !leads || first.bytes > jsonBytesMax) return []
    const taken: Call[] = []
    const skipped: Call[] = []
    const blocked = new Set(this.#busy)
    const topics = new Set(first.topics)
    let [at, bytes, events] = [0, first.bytes, eventsOfCall(first)]
    // After a lost response, the log must still remember the result of each sequence.
    let sequences = sequencesOf(first)
    while (
      at < this.#waiting.length &&
      skipped.length < skippedMax &&
      taken.length + 1 < seriesMax
    ) {
      const call = this.#waiting[at++]!
      const follows =
        !this.#listening.has(call) &&
        !(call.gathers && taken.at(-1)?.gathers) &&
        call.topics.some((topic) => topics.has(topic)) &&
        !call.topics.some((topic) => blocked.has(topic)) &&
        call.bytes <= Math.min(jsonBytesMax, batchBytesMax - bytes) &&
        events + eventsOfCall(call) <= batchEventsMax &&
        sequences + sequencesOf(call) <= producerResultsMax &&
        call.deadline - first.deadline <= gatherMs
      // Until a test has shown that the server takes a series, the first append goes alone.
      if (follows && !this.#series.checkRoute()) return []
      for (const topic of call.topics) (follows ? topics : blocked).add(topic)
      if (follows) {
        taken.push(call)
        bytes += call.bytes
        events += eventsOfCall(call)
        sequences += sequencesOf(call)
      } else skipped.push(call)
    }
    this.#waiting = [...skipped, ...this.#waiting.slice(at)]
    return taken
  }

  /** Sends one batch, or a series of them. */
  async #send(batches: readonly (readonly Call[])[]): Promise<void> {
    const topics = batches.flat().flatMap((call) => call.topics)
    for (const topic of topics) this.#busy.add(topic)
    this.#inFlight++
    await this.#series.send(
      batches.map((calls) => new BatchAttempts(calls, this.#requests, this.#producers)),
    )
    for (const topic of topics) this.#busy.delete(topic)
    this.#inFlight--
    this.#schedule()
  }

  #noteIdle(): void {
    if (this.#waiting.length + this.#inFlight === 0) this.#onIdle?.()
  }
}

function topicsOf(parts: readonly AppendPart[]): string[] {
  const topics = parts.map(({ topic }) => topic)
  if (parts.some(hasTime)) topics.push(timedTopic)
  return topics
}

/** True if an append may share the request of others. */
function mayJoin(
  { gathers, parts, bytes, deadline }: Call,
  first: Call,
  size: { bytes: number; events: number; times: ReadonlyMap<string, number> },
): boolean {
  return (
    gathers &&
    size.bytes + bytes <= batchBytesMax &&
    kindOf(parts[0]!) === kindOf(first.parts[0]!) &&
    size.events + eventsOf(parts[0]!) <= batchEventsMax &&
    (!hasTime(parts[0]!) || (size.times.get(parts[0]!.topic) ?? 0) < batchTimesMax) &&
    deadline - first.deadline <= gatherMs
  )
}

/** Only appends of one kind share a request, because the log unschedules before it schedules. */
function kindOf({
  payloads,
  time,
  changes,
}: AppendPart): 'events' | 'schedule' | 'unschedule' | 'mixed' {
  if (changes === undefined) return 'events'
  if (payloads.length > 0 || time !== undefined) return 'mixed'
  if (changes.removed.length === 0) return 'schedule'
  return changes.added.length === 0 ? 'unschedule' : 'mixed'
}

/** A change of the schedule costs the server as much as several events. */
function eventsOf({ payloads, changes }: AppendPart): number {
  return payloads.length + (changes ? 4 * (changes.added.length + changes.removed.length) : 0)
}

function eventsOfCall({ parts }: Call): number {
  return parts.reduce((sum, part) => sum + eventsOf(part), 0)
}

/** Counts the parts for which the program has named a producer. */
function sequencesOf({ parts }: Call): number {
  return parts.filter(({ producer }) => producer !== undefined).length
}

function bytesOf(parts: readonly AppendPart[]): number {
  let bytes = 0
  for (const { payloads, attributes, keys, changes } of parts) {
    if (changes !== undefined) bytes += bytesOfChanges(changes)
    for (const { length } of payloads) bytes += length
    for (const own of attributes ?? []) bytes += own?.size ?? 0
    for (const { key, fingerprint = '' } of keys ?? []) bytes += key.length + fingerprint.length
  }
  return bytes
}
