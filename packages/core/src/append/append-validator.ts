import type {
  AppendAllOptions,
  AppendConditions,
  AppendEntry,
  Expectation,
  IdempotencyOptions,
  NewEvent,
  Payload,
  ProducerSequence,
} from '../api/append-api.js'
import { checkBoolean, checkOptions } from '../arguments/arguments.js'
import { type Clock, nanoseconds } from '../clock.js'
import type { AppendPart, ScheduleChanges } from './append-part.js'
import { checkConflict } from './conflict-check.js'
import { checkEvents } from './new-event.js'
import { bytesOfChanges, checkScheduleChanges, scheduledBytes } from './schedule-check.js'
import { ArgumentError, GoetheError } from '../errors.js'
import { featuresToWait } from '../format/waiting-record.js'
import { futureTimeMsMax, queueBytesPerPayload, waitingBytesMax } from '../limits.js'
import { describeValue, nameBytes } from '../arguments/names.js'
import { plainCopy } from '../arguments/plain-copy.js'
import { atMostBeyond } from '../arguments/position.js'
import type { StoreFormat } from '../store/store-format.js'
import type { TopicStates } from '../state/topic-state.js'
import { checkLabel } from '../arguments/event-label.js'
import { addKeys } from './part-keys.js'

const conditionNames = [
  'expect',
  'unless',
  'producer',
  'time',
  'keepRecords',
  'schedule',
  'unschedule',
]
const callOptionNames = ['idempotencyKey', 'fingerprint', 'signal']
export const appendOptionNames = [...conditionNames, ...callOptionNames]
export const appendEntryFields = ['topic', 'payloads', ...conditionNames]

const noEvents = { payloads: [], attributes: undefined } as const

/** Checks the arguments of an append and turns them into a part of a commit. */
export class AppendValidator {
  readonly #eventBytesMax: number
  readonly #clock: Clock
  readonly #states: TopicStates
  readonly #format: StoreFormat

  constructor(eventBytesMax: number, clock: Clock, states: TopicStates, format: StoreFormat) {
    this.#eventBytesMax = eventBytesMax
    this.#clock = clock
    this.#states = states
    this.#format = format
  }

  /** Throws ArgumentError for wrong arguments. */
  part(
    topic: string,
    events: Payload | NewEvent | readonly (Payload | NewEvent)[],
    conditions: AppendConditions | undefined,
  ): AppendPart {
    // The name of a loaded topic was checked before.
    if (this.#states.peek(topic) === undefined) nameBytes('topic', topic)
    const part = checkAppend(topic, events, conditions)
    if (part.idempotency !== undefined) addKeys([part])
    return part
  }

  /** Throws ArgumentError for wrong arguments. */
  parts(entries: readonly AppendEntry[], options?: AppendAllOptions): AppendPart[] {
    const parts = checkAppendAll(entries, options)
    if (parts[0]!.idempotency !== undefined) addKeys(parts)
    return parts
  }

  /** The reason to refuse parts that are well-formed, if there is one. */
  refusal(parts: readonly AppendPart[]): GoetheError | undefined {
    for (const { topic, payloads, attributes, time, changes, key } of parts) {
      const formatRefusal = key && this.#format.refusal('idempotency')
      if (formatRefusal !== undefined) return formatRefusal
      const unfit = changes && this.#scheduleRefusal(changes)
      if (unfit !== undefined) return unfit
      const kept = attributes && this.#format.refusal('attributes')
      if (kept !== undefined) return kept
      for (const { length } of payloads) {
        if (length > this.#eventBytesMax) return tooLarge(topic, length, this.#eventBytesMax)
      }
      if (time === undefined) continue
      const ahead = time - this.#clock.now()
      if (ahead > BigInt(futureTimeMsMax) * 1_000_000n) return inFuture(topic, ahead)
    }
    return undefined
  }

  /** The size of a part in the queue. */
  queueBytes({ payloads, attributes, changes }: AppendPart): number {
    let bytes = payloads.length * queueBytesPerPayload
    for (const payload of payloads) bytes += payload.length
    for (const own of attributes ?? []) if (own !== undefined) bytes += own.size
    return changes === undefined ? bytes : bytes + bytesOfChanges(changes)
  }

  #scheduleRefusal({ added }: ScheduleChanges): GoetheError | undefined {
    for (const one of added) {
      const { topic, payload } = one
      for (const feature of featuresToWait(one)) {
        const refusal = this.#format.refusal(feature)
        if (refusal !== undefined) return refusal
      }
      const bytes = scheduledBytes(one)
      if (bytes > waitingBytesMax) return tooLargeToWait(topic, bytes)
      if (payload.length > this.#eventBytesMax)
        return tooLarge(topic, payload.length, this.#eventBytesMax)
    }
    return undefined
  }
}

/** Throws ArgumentError for wrong arguments; does not check the topic's name. */
export function checkAppend(
  topic: string,
  events: Payload | NewEvent | readonly (Payload | NewEvent)[],
  options: (AppendConditions & IdempotencyOptions) | undefined,
): AppendPart {
  const isKeyed = hasKey(options)
  const part = checkPart(topic, events, options, isKeyed)
  if (isKeyed) checkKey([part], options!)
  return part
}

function checkPart(
  topic: string,
  events: Payload | NewEvent | readonly (Payload | NewEvent)[],
  conditions: AppendConditions | undefined,
  isKeyed: boolean,
): AppendPart {
  const changes =
    conditions?.schedule === undefined && conditions?.unschedule === undefined
      ? undefined
      : checkScheduleChanges(topic, conditions.schedule, conditions.unschedule)
  const hasNone = (isKeyed || changes !== undefined) && Array.isArray(events) && events.length === 0
  const { payloads, attributes } = hasNone ? noEvents : checkEvents(events, conditions?.keepRecords)
  if (conditions === undefined) {
    return {
      topic,
      payloads,
      attributes,
      expect: undefined,
      unless: undefined,
      producer: undefined,
      time: undefined,
    }
  }
  checkOptions(conditions, appendOptionNames)
  const { expect, unless, producer, time, keepRecords } = conditions
  const part: AppendPart = {
    topic,
    payloads,
    attributes,
    expect: checkExpectation(expect),
    unless: unless === undefined ? undefined : checkConflict(topic, unless),
    producer: checkProducer(producer),
    time: checkTime(time),
  }
  if (checkBoolean('keepRecords', keepRecords)) part.keepRecords = true
  if (changes !== undefined) part.changes = changes
  return part
}

/** Throws ArgumentError for wrong arguments. */
export function checkAppendAll(
  entries: readonly AppendEntry[],
  options?: AppendAllOptions,
): AppendPart[] {
  checkOptions(options, callOptionNames)
  const isKeyed = hasKey(options)
  if (!Array.isArray(entries) || entries.length === 0) {
    throw new ArgumentError('appendAll() needs an array with at least one { topic, payloads }')
  }
  const parts = (entries as AppendEntry[]).map((entry) => {
    checkOptions(entry, appendEntryFields)
    const { topic, payloads, ...conditions } = plainCopy(entry, appendEntryFields)
    nameBytes('topic', topic)
    return checkPart(topic, payloads, conditions, isKeyed)
  })
  const producers = parts.filter(({ producer }) => producer !== undefined)
  if (producers.length > 0 && producers.length < parts.length) {
    throw new ArgumentError('Either all parts of an appendAll must have a producer, or none')
  }
  if (isKeyed) checkKey(parts, options!)
  return parts
}

function hasKey(options: IdempotencyOptions | undefined): boolean {
  return options?.idempotencyKey !== undefined
}

/** Gives the first part the key of the call. */
function checkKey(parts: AppendPart[], { idempotencyKey, fingerprint }: IdempotencyOptions): void {
  checkLabel("'idempotencyKey'", idempotencyKey)
  if (fingerprint !== undefined) checkLabel("'fingerprint'", fingerprint)
  if (parts[0]!.producer) throw new ArgumentError("Pass either 'idempotencyKey' or 'producer'")
  if (parts.some(({ changes }) => changes) && !parts.some(({ payloads }) => payloads.length > 0)) {
    throw new ArgumentError(
      "An append with 'idempotencyKey' and schedules needs at least one event",
    )
  }
  parts[0]!.idempotency = { idempotencyKey: idempotencyKey!, fingerprint }
}

function checkExpectation(expect: Expectation | undefined): Expectation | undefined {
  if (expect === undefined || expect === 'empty' || expect === 'exists') return expect
  if (typeof expect === 'bigint' && expect >= 0n) return atMostBeyond(expect)
  if (typeof expect === 'number' && Number.isSafeInteger(expect) && expect >= 0) return expect
  throw new ArgumentError(
    `'expect' must be 'empty', 'exists', the last event's id (bigint) or its sequence (number); got ` +
      describeValue(expect),
  )
}

function checkProducer(producer: ProducerSequence | undefined): ProducerSequence | undefined {
  if (producer === undefined) return undefined
  checkOptions(producer, ['id', 'sequence', 'forgetEarlier'])
  const { id, sequence } = producer
  nameBytes('producer id', id)
  if (!Number.isSafeInteger(sequence) || sequence < 0) {
    throw new ArgumentError(
      `A producer's sequence must be a whole number from 0; got ${describeValue(sequence)}`,
    )
  }
  const forgetEarlier = checkBoolean('forgetEarlier', producer.forgetEarlier)
  return forgetEarlier ? { id, sequence, forgetEarlier } : { id, sequence }
}

function checkTime(time: Date | bigint | undefined): bigint | undefined {
  if (time === undefined) return undefined
  if (typeof time === 'bigint' && time >= 0n) return atMostBeyond(time)
  if (time instanceof Date && time.getTime() >= 0) return atMostBeyond(nanoseconds(time))
  throw new ArgumentError(
    `'time' must be a Date or UNIX nanoseconds (bigint), from 1970 on; got ` +
      (time instanceof Date ? describeDate(time) : describeValue(time)),
  )
}

function describeDate(time: Date): string {
  return Number.isNaN(time.getTime()) ? 'Invalid Date' : time.toISOString()
}

function tooLarge(topic: string, bytes: number, bytesMax: number): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_TOO_LARGE',
    `An event of ${bytes} bytes for topic '${topic}' is larger than eventBytesMax (${bytesMax}); store the data elsewhere and append a reference`,
    { details: { topic } },
  )
}

function tooLargeToWait(topic: string, bytes: number): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_TOO_LARGE',
    `A scheduled event can have at most ${waitingBytesMax} bytes, with its tags, metadata and condition; ` +
      `one for topic '${topic}' has ${bytes}`,
    { details: { topic } },
  )
}

function inFuture(topic: string, aheadNs: bigint): GoetheError {
  return new GoetheError(
    'GOETHE_TIME_IN_FUTURE',
    `The time for topic '${topic}' is ${aheadNs / 1_000_000_000n} s ahead of the clock, which would ` +
      'shift all later ids; pass a Date or UNIX nanoseconds (bigint)',
    { details: { topic } },
  )
}
