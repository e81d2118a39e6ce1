/**
 * The gRPC methods Append, AppendStream and AppendAll. They count a request's bytes against the server's limits, and
 * turn the decoded message into a call of the log. A *part* is one append to one topic, with its conditions.
 */
import type { ServerDuplexStream } from '@grpc/grpc-js'
import {
  type AppendConditions,
  type AppendEntry,
  GoetheError,
  type GoetheErrorCode,
  type NewEvent,
  type Payload,
  type Receipt,
} from '@goethe/core'
import type { EventAttributes } from '@goethe/core/internal/api'
import { type ScheduleChanges, bytesOfChanges } from '@goethe/core/internal/append'
import { eventTimeArgument } from '@goethe/core/internal/arguments'
import { dateOf } from '@goethe/core/internal/basics'
import { mapped } from '@goethe/core/internal/support'
import {
  type AppendOutcome,
  type SentAppend,
  type StreamedAppend,
  type StreamedReceipt,
  create,
  goetheError,
  hasOwnFields,
  itemCosts,
  messageBytesHeader,
  messages,
  receiptToMessage,
} from '@goethe/protocol'
import type { Admission, Release } from '../limits/admission.js'
import type { Identity } from '../identity.js'
import type { ServedLog } from '../store/served-log.js'
import type { Call } from './grpc-call.js'
import { type StreamCall, streamHeaders, write } from './grpc-stream.js'
import { incoming } from './incoming.js'

type AppendStream = ServerDuplexStream<readonly StreamedAppend[], readonly AppendOutcome[]>

/** The parts of a call that appends use. */
type AppendCall = Pick<Call, 'log' | 'signal'> & {
  /**
   * Undefined if another cluster member forwarded the append: that member has counted it already.
   */
  readonly identity?: Identity
  readonly context: { readonly admission: Pick<Admission, 'bytes'> }
}

export async function append(
  { log, context, signal, identity }: AppendCall,
  part: SentAppend,
): Promise<Receipt> {
  const release = context.admission.bytes(bytesOf(part), identity)
  try {
    return await appendPart(log, part, signal)
  } finally {
    release()
  }
}

export async function appendAll(
  { log, context, signal, identity }: AppendCall,
  parts: readonly SentAppend[],
): Promise<messages.AppendAllResponse> {
  const size = parts.reduce((sum, part) => sum + bytesOf(part), 0)
  const release = context.admission.bytes(size, identity)
  try {
    const receipts = await log.appendAll(parts.map(entryOf), { signal, ...parts[0]?.idempotency })
    return create(messages.AppendAllResponseSchema, { receipts: receipts.map(receiptToMessage) })
  } finally {
    release()
  }
}

/**
 * Appends the events of a stream. Many appends run at a time, and are answered in their order.
 * While too many bytes are in flight, the server reads no more from the connection.
 *
 * A temporary error ends the stream. The server takes no appends after the failed one, so the
 * client can repeat all of them in order.
 */
export async function appendStream(call: StreamCall, stream: AppendStream): Promise<void> {
  const { context, signal } = call
  // Appends of a stream are not forwarded: it costs less if the client connects to the leader.
  const log = context.logFor(call.identity, { forward: false })
  const refusing = new AbortController()
  const responses = new OrderedResponses(stream, signal, (error) => {
    refusing.abort(error)
  })
  const { messageBytesMax, inFlightBytesPerConnection: max } = context.config.limits
  const headers = streamHeaders(context)
  headers.set(messageBytesHeader, String(messageBytesMax))
  stream.sendMetadata(headers)
  let bytes = 0
  let wake: () => void = () => undefined
  const ending = AbortSignal.any([signal, refusing.signal])
  ending.addEventListener('abort', () => wake(), { once: true })
  // `incoming` reports the estimated memory of each message before it decodes it.
  let cost = 0
  const noteCost = (next: number): void => {
    cost = Math.min(next, context.admission.roomBeside(0))
  }
  try {
    for await (const parts of incoming<readonly StreamedAppend[]>(stream, ending, noteCost)) {
      const size = sizeInFlight(parts, cost)
      let release: Release
      try {
        release = context.admission.bytes(size, call.identity)
      } catch (error) {
        for (const _ of parts) responses.add(() => Promise.reject(error as Error))
        refusing.abort(error)
        continue
      }
      bytes += size
      // The extra one keeps the bytes counted until the loop below has begun all parts.
      let left = parts.length + 1
      const onSettled = (): void => {
        if (--left > 0) return
        release()
        bytes -= size
        wake()
      }
      for (const part of parts) responses.add(() => appendPart(log, part), onSettled)
      onSettled()
      while (bytes > max && !ending.aborted) {
        await new Promise<void>((resolve) => {
          wake = resolve
        })
      }
    }
  } finally {
    // This responds to all appends that have begun, even while the server stops.
    await responses.all()
  }
}

/** Sends results in the order of their requests. One message holds all that are ready. */
class OrderedResponses {
  readonly #stream: AppendStream
  readonly #signal: AbortSignal
  readonly #onTemporaryError: (error: GoetheError) => void
  readonly #waiting: { outcome: AppendOutcome | undefined }[] = []
  #sending = false
  #onEmpty: (() => void) | undefined

  /** Calls `onTemporaryError` when an append fails with a temporary error. */
  constructor(
    stream: AppendStream,
    signal: AbortSignal,
    onTemporaryError: (error: GoetheError) => void,
  ) {
    this.#stream = stream
    this.#signal = signal
    this.#onTemporaryError = onTemporaryError
  }

  /** Begins an append, and calls `onSettled` when it has succeeded or failed. */
  add(begin: () => Promise<AppendOutcome>, onSettled?: () => void): void {
    const slot: { outcome: AppendOutcome | undefined } = { outcome: undefined }
    this.#waiting.push(slot)
    const settle = (outcome: AppendOutcome): void => {
      slot.outcome = outcome
      onSettled?.()
      if (this.#waiting[0] === slot && !this.#sending) void this.#send()
    }
    const fail = (error: unknown): void => {
      const failure = goetheError(error)
      if (temporaryCodes.has(failure.code)) this.#onTemporaryError(failure)
      settle(failure)
    }
    try {
      begin().then(settle, fail)
    } catch (error) {
      fail(error)
    }
  }

  /** Resolves when all appends are answered, or the caller has gone away. */
  async all(): Promise<void> {
    if (this.#waiting.length === 0) return
    await new Promise<void>((resolve) => {
      this.#onEmpty = resolve
    })
  }

  async #send(): Promise<void> {
    this.#sending = true
    try {
      // A commit settles several appends in one turn of the event loop. Waiting for its end puts them into one message.
      if (this.#waiting.length > 1) await Promise.resolve()
      for (;;) {
        let count = 0
        while (count < this.#waiting.length && this.#waiting[count]!.outcome !== undefined) count++
        if (count === 0) return
        const outcomes = mapped(this.#waiting.splice(0, count), ({ outcome }) => outcome!)
        await write(this.#stream, outcomes, this.#signal)
      }
    } catch {
      // The caller has gone away.
      this.#waiting.length = 0
    } finally {
      this.#sending = false
      if (this.#waiting.length === 0) this.#onEmpty?.()
    }
  }
}

/** Temporary errors: the same append may succeed a little later. */
const temporaryCodes: ReadonlySet<GoetheErrorCode> = new Set([
  'GOETHE_CANCELLED',
  'GOETHE_CLOSED',
  'GOETHE_LIMIT',
  'GOETHE_NOT_LEADER',
  'GOETHE_OUTCOME_UNKNOWN',
  'GOETHE_UNAVAILABLE',
  'GOETHE_WRITE_FAILED',
])

/** Appends the events of a message. Throws or rejects. */
function appendPart(
  log: ServedLog,
  part: StreamedAppend,
  signal?: Call['signal'],
): Promise<StreamedReceipt> {
  const { topic, expect, unless, producer, keepRecords, also } = part
  const time = timeOf(part)
  // `also` has the further parts of an `appendAll` that came on a stream.
  if (also !== undefined) {
    return log
      .appendAll([part, ...also].map(entryOf), part.idempotency)
      .then(([receipt, ...others]) => ({ ...receipt!, also: others }))
  }
  const events = eventsOf(part)
  if ((part.changes ?? part.idempotency) !== undefined) {
    const options = { expect, unless, producer, time, keepRecords, signal }
    return log.append(topic, events, {
      ...options,
      ...part.idempotency,
      ...(part.changes && optionsOf(part.changes)),
    })
  }
  if (signal !== undefined) {
    return log.append(topic, events, { expect, unless, producer, time, keepRecords, signal })
  }
  if ((expect ?? unless ?? producer ?? time ?? keepRecords) === undefined) {
    return log.append(topic, events)
  }
  return log.append(topic, events, { expect, unless, producer, time, keepRecords })
}

function entryOf(part: SentAppend, index: number): AppendEntry {
  if (index > 0 && part.idempotency !== undefined) {
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      "Only the first part of an append can have 'idempotency'",
    )
  }
  const { topic, expect, unless, producer, keepRecords, changes } = part
  const time = timeOf(part)
  const entry = { topic, payloads: eventsOf(part), expect, unless, producer, time, keepRecords }
  return changes === undefined ? entry : { ...entry, ...optionsOf(changes) }
}

/** Clients send a date as whole milliseconds. Any other number may have the wrong unit, which the log checks. */
function timeOf({ time }: SentAppend): bigint | Date | undefined {
  return time !== undefined && time % 1_000_000n === 0n ? eventTimeArgument(time) : time
}

function optionsOf({ removed, added }: ScheduleChanges): AppendConditions {
  return {
    unschedule: removed.map(({ topic, key }) => ({ topic: topic || undefined, key })),
    schedule: added.map(
      ({ topic, key, payload, attributes, atMs, delayMs, recurrence, unless }) => ({
        topic: topic || undefined,
        key,
        event: eventOf(payload, attributes),
        at: atMs === undefined ? undefined : new Date(atMs),
        delayMs,
        unless,
        ...recurrence,
      }),
    ),
  }
}

function eventsOf(part: SentAppend): readonly (Payload | NewEvent)[] {
  const { payloads, attributes } = part
  if (hasOwnFields(part)) return mapped(payloads, (_, index) => eventWithOwnFields(part, index))
  if (attributes === undefined) return payloads
  return mapped(payloads, (payload, index) => eventOf(payload, attributes[index]))
}

function eventOf(payload: Uint8Array, own: EventAttributes | undefined): Payload | NewEvent {
  if (own === undefined) return payload
  return { payload, type: own.type, tags: own.tags, metadata: metadataOf(own) }
}

function eventWithOwnFields(
  { payloads, attributes, times, keys }: SentAppend,
  index: number,
): NewEvent {
  const own = attributes?.[index]
  const time = times?.[index]
  return {
    payload: payloads[index]!,
    type: own?.type,
    tags: own?.tags,
    metadata: own && metadataOf(own),
    time: time === undefined ? undefined : dateOf(time),
    key: keys?.[index]!.key,
    fingerprint: keys?.[index]!.fingerprint,
  }
}

function metadataOf(attributes: EventAttributes): object | undefined {
  try {
    return attributes.metadata
  } catch (cause) {
    const { message } = cause as Error
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      `The metadata of an event is not JSON: ${message}`,
      { cause },
    )
  }
}

/**
 * How many bytes the appends of a message count for: their own, or `cost`, which estimates the memory of the decoded
 * message.
 */
function sizeInFlight(parts: readonly StreamedAppend[], cost: number): number {
  let bytes = 0
  let events = 0
  for (const part of parts) {
    bytes += bytesOf(part)
    events += part.payloads.length
  }
  // Payloads are views of the message, which need half the memory of other events.
  return Math.max(bytes, cost - (events * itemCosts.event) / 2)
}

/** How many bytes an append counts for while it is in flight. */
function bytesOf({ payloads, attributes, keys, changes, also }: StreamedAppend): number {
  let bytes = payloads.length * payloadOverheadBytes
  for (const { length } of payloads) bytes += length
  for (const own of attributes ?? []) if (own !== undefined) bytes += own.size
  for (const { key, fingerprint = '' } of keys ?? []) bytes += key.length + fingerprint.length
  for (const part of also ?? []) bytes += bytesOf(part)
  return changes === undefined ? bytes : bytes + bytesOfChanges(changes)
}

/** Counted for each payload, so that the limit bounds empty payloads too. */
const payloadOverheadBytes = 64
