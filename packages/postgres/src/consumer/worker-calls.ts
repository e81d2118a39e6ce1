/** Sends the numbered calls of one instance to `consume` in consume.sql, and tells each settlement what became of it. */
import {
  type GoetheError,
  absentQueryMs,
  elapsedMsOf,
  isGoetheError,
} from '@goethe/core/internal/basics'
import {
  deliveryEndedError,
  limitDiffersWarning,
  limitEachDiffersWarning,
} from '@goethe/core/internal/consumer'
import { endedByOthersError } from '@goethe/core/internal/cursor'
import { consumerStepsMax, cursorCheckMs, instanceCallMs, pageBytesMax } from '../limits.js'
import type { ConsumeAnswer, Demand, Standing, WorkerRequest } from '../operations/consumers.js'
import type { RequestOf } from '../operations/index.js'
import type { ConsumerContext } from './consumer-context.js'
import type { Stop } from './wake-ups.js'
import { instanceOf, reportLoss, reportNarrowing } from './join.js'
import {
  type Lease,
  type Settlement,
  eventOf,
  leasesOf,
  rowOfSettlement,
  withRedacted,
} from './leases.js'
import { isOutage } from '../database/outage.js'

export interface Reply extends Standing {
  readonly leased: readonly Lease[]
  readonly askedAtMs: number
}

export class WorkerCalls {
  readonly instance: string = crypto.randomUUID()
  /** By the log's clock. */
  readonly elapsedMs: () => number
  /** By the last answer. It changes before the program hears of its acks. */
  isPaused = false
  readonly #context: ConsumerContext
  readonly #request: WorkerRequest
  readonly #stop: Stop
  /** For the next call. A later settlement of a lease replaces its extension. */
  readonly #unsent = new Map<Lease, Settlement>()
  #sent: readonly Settlement[] = []
  #count = 0

  /** After `stop`, a call is not repeated beyond its deadline. */
  constructor(context: ConsumerContext, timeoutMs: number, stop: Stop) {
    this.#context = context
    this.#stop = stop
    this.elapsedMs = elapsedMsOf(context.clock)
    this.#request = requestOf(context, this.instance, timeoutMs)
  }

  get hasSettlements(): boolean {
    return this.#unsent.size > 0
  }

  add(settlement: Settlement): void {
    this.#unsent.set(settlement.lease, settlement)
  }

  /** Tells all open settlements that the log may not have stored them. */
  fail(error: GoetheError): void {
    for (const { onEnd } of [...this.#sent, ...this.#unsent.values()]) onEnd?.(error)
  }

  /**
   * Sends the gathered settlements with the demand. `team` is the session of the cursor that its workers share. One call
   * must end before the next begins.
   */
  async call(team: number, demand: Demand): Promise<Reply> {
    const context = this.#context
    const sent = (this.#sent = [...this.#unsent.values()])
    this.#unsent.clear()
    const call = ++this.#count
    const lease = `${this.instance}:${call}`
    const settlements = sent.map((settlement) => rowOfSettlement(context, settlement))
    const request = { ...this.#request, ...demand, team, call, lease, settlements }
    const { answer, askedAtMs } = await this.#untilAnswered(request)
    const { topics, consumer } = context.name
    if (answer.fenced !== undefined) throw endedByOthersError(topics, consumer, answer.fenced)
    this.isPaused = answer.isPaused
    if (sent.some(({ deadLetter }) => deadLetter !== undefined)) context.watcher.poke()
    else if (answer.hasChanged) context.watcher.noteChanged(`${topics}:${consumer}`, answer.change)
    reportNarrowing(context, answer.narrowedAfter)
    reportDifferences(context, answer)
    reportLoss(context, answer.lost)
    for (const [index, settlement] of sent.entries()) {
      const refusal = answer.refused[index]
      // To bury an event is to make its dead letter. After a redaction, that needs the event as it is now.
      if (refusal === 'redacted') await this.#buryAgain(settlement)
      else if (refusal === 'ended') settlement.onEnd?.(deliveryEndedError())
      else this.#confirm(settlement)
    }
    this.#sent = []
    return { ...answer, leased: leasesOf(answer, lease, askedAtMs), askedAtMs }
  }

  async #untilAnswered(
    request: RequestOf<'consume'>,
  ): Promise<{ answer: ConsumeAnswer; askedAtMs: number }> {
    const { database, emit } = this.#context
    const startMs = performance.now()
    for (;;) {
      const askedAtMs = this.elapsedMs()
      try {
        return { answer: await database.change('consume', request), askedAtMs }
      } catch (error) {
        // The instance has joined, so a database that takes no writes is in a failover or needs room.
        const mayPass = isOutage(error) || isGoetheError(error, 'GOETHE_READ_ONLY')
        if (!mayPass || this.#stop.isStopped) throw error
        emit('error', error as GoetheError)
        this.fail(error as GoetheError)
        // Leases may have run out while their acks were waiting behind this call, here and in other processes.
        if (performance.now() - startMs >= instanceCallMs) request = { ...request, wasCutOff: true }
        await database.pause(cursorCheckMs)
      }
    }
  }

  #confirm(settlement: Settlement): void {
    reportBurial(this.#context, settlement)
    settlement.onEnd?.(undefined)
  }

  /** If the event cannot be read, its lease runs out. */
  async #buryAgain(burial: Settlement): Promise<void> {
    const { topic, id } = burial.lease.stored
    const stored = await this.#context.readers.find(topic, id).catch(() => undefined)
    if (stored !== undefined) this.add(withRedacted(burial, stored))
    else burial.onEnd?.(deliveryEndedError())
  }
}

/** What all calls of a worker have in common. */
export function requestOf(
  context: ConsumerContext,
  instance: string,
  timeoutMs: number,
): WorkerRequest {
  const { maxAttempts, lastAttemptAlone, aloneMs } = context.settings
  return {
    ...instanceOf(context, instance),
    absenceMs: absentQueryMs,
    maxAttempts: maxAttempts === Infinity ? undefined : maxAttempts,
    lastAttemptAlone,
    aloneMs: lastAttemptAlone ? aloneMs : undefined,
    timeoutMs,
    bytesMax: pageBytesMax,
    stepsMax: consumerStepsMax,
  }
}

/** Warns if other workers define a limit differently. */
export function reportDifferences(
  { name, settings }: ConsumerContext,
  { limitDiffers, limitEachDiffers }: Pick<ConsumeAnswer, 'limitDiffers' | 'limitEachDiffers'>,
): void {
  if (limitDiffers) settings.onWarning(limitDiffersWarning(settings.limit!.name))
  if (limitEachDiffers && settings.limitEach)
    settings.onWarning(limitEachDiffersWarning(name.consumer))
}

/** Emits 'deadLetter' if a stored settlement has made one. */
export function reportBurial(
  { emit, name }: ConsumerContext,
  { lease, deadLetter, attempts, error }: Settlement,
): void {
  if (deadLetter === undefined) return
  emit('deadLetter', {
    event: eventOf(lease),
    consumer: name.consumer,
    deadLetter,
    attempts,
    error,
  })
}
