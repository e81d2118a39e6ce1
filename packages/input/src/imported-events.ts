/**
 * The events of a topic that an interrupted import has appended. A resumed import would silently skip the rows of
 * another input, so it compares the first and the last of the skipped events with those in the log.
 */
import { createHash } from 'node:crypto'
import type { EventLogApi, TopicDescription } from '@goethe/core'
import { isLate } from './batch-appender.js'
import { dateText } from './field-time.js'
import { InputError } from './input-error.js'
import type { InputEvent } from './new-event.js'

export interface ComparisonOptions {
  /** Times may be earlier than the last event. */
  allowLate: boolean
  /** Skipped rows may differ from their events, if the last one of each topic is the same or has the same time. */
  allowChanged?: boolean
  /** A skipped event must have its own time in the log. Use it if equal payloads do not prove equal times. */
  comparesTimes?: boolean
  /** Like `comparesTimes`, but accepts an event that may have got the next free id because it was late. */
  comparesShiftedTimes?: boolean
}

/** What the comparison knows about a row that differs from its event. */
export interface Difference {
  /** Whether `allowChanged` may accept it. */
  readonly mayBeChanged: boolean
  /** Whether it is the topic's first row, and later than all of its events. */
  readonly isNewInput: boolean
  /** Whether it has the event's payload, and only another type, other tags or other metadata. */
  readonly hasSamePayload: boolean
}

interface Options extends ComparisonOptions {
  /** Says what the user can do. */
  readonly adviceOn: (difference: Difference) => string
  /** Gets a note about a row that differs from its event, if that is no error. */
  readonly onDoubt: (kind: 'time' | 'content', note: string) => Promise<void>
}

const timeAdvice =
  'Pass the same --time-format and --time-zone as before, and --allow-late if the event got a later id. ' +
  'If the stored times are wrong, import into a new log'

/** It has no payload, because an import keeps one of these for each topic. */
interface SkippedEvent {
  readonly sequence: number
  readonly place: string
  readonly time: bigint | undefined
  readonly digest: string
  readonly payloadDigest: string
}

export class ImportedEvents {
  /** Whether an event of the input was found in the log. */
  isConfirmed = false
  readonly lastSequence: number
  readonly #log: EventLogApi
  readonly #stored: TopicDescription
  readonly #options: Options
  #unchecked: SkippedEvent | undefined
  #skipped = 0
  /** The first row that differs from its event, if `allowChanged` has accepted it. */
  #changed: SkippedEvent | undefined

  constructor(log: EventLogApi, stored: TopicDescription, options: Options) {
    this.lastSequence = stored.last.sequence
    this.#log = log
    this.#stored = stored
    this.#options = options
  }

  /** Returns how many events the topic had when this id was the last one of the log. */
  async countUpTo(id: bigint): Promise<number> {
    const { topic, createdAt } = this.#stored
    if (id === 0n || BigInt(createdAt.getTime()) * 1_000_000n > id) return 0
    // If a trim has removed imported events, this count is too high, and the first comparison fails.
    const [next] = await this.#log.read(topic, { from: { after: id }, limit: 1 }).toArray()
    if (next !== undefined) return next.sequence - 1
    throw new InputError(
      `A trim has removed imported events of ${topic}, so the command cannot tell where to continue`,
      {
        advice: 'Remove the imported rows from the input, and pass --add without --resume-after',
        concernsAllRows: true,
      },
    )
  }

  /** Takes the next skipped event. Throws if that shows another input. */
  async check(event: InputEvent, sequence: number, place: string): Promise<void> {
    const { time } = event
    const { first, last } = this.#stored
    this.#skipped++
    // No event has an id before its time. That tells a newer input also from trimmed events.
    const isNewer = time !== undefined && time > last.id
    if (first !== undefined && sequence >= first.sequence && !isRedacted(event)) {
      this.#unchecked = { sequence, place, time, ...digestsOf(event) }
      if (!this.isConfirmed || isNewer) await this.#compare(sequence === last.sequence)
    }
    if (isNewer) throw this.#otherInput({ place, sequence, time }, false)
    if (sequence === last.sequence) await this.checkLatest()
  }

  /** Compares the latest skipped event with the log, unless that is done. Call it when no more are skipped. */
  async checkLatest(): Promise<void> {
    await this.#compare(true)
    if (this.#changed !== undefined && !this.isConfirmed)
      throw this.#otherInput(this.#changed, false)
  }

  async #compare(isLast: boolean): Promise<void> {
    const skipped = this.#unchecked
    if (skipped === undefined) return
    const { sequence, time } = skipped
    this.#unchecked = undefined
    const stored = await this.#log.seek(this.#stored.topic, sequence)
    if (stored?.sequence !== sequence) return
    const { digest, payloadDigest } = digestsOf(stored)
    if (digest === skipped.digest) this.isConfirmed = true
    else if (stored.redacted === undefined) {
      const hasItsTime = time !== undefined && time <= stored.id && !isLate(time, stored.id)
      const mayBeChanged = hasItsTime || (!isLast && (time ?? 0n) <= stored.id)
      if (!mayBeChanged || !this.#options.allowChanged)
        throw this.#otherInput(skipped, mayBeChanged, payloadDigest === skipped.payloadDigest)
      this.#changed ??= skipped
      if (isLast) {
        this.isConfirmed = true
        await this.#options.onDoubt(
          'content',
          `${skipped.place} differs from event #${sequence} of ${stored.topic}, but has its time, so it is skipped as an ` +
            'edited row. If the source has removed rows, the log now lacks new ones',
        )
      }
    }
    if (time !== undefined) await this.#compareTime(skipped, time, stored.id)
  }

  async #compareTime({ place, sequence }: SkippedEvent, time: bigint, id: bigint): Promise<void> {
    if (time <= id && !isLate(time, id)) return
    const { allowLate, comparesTimes, comparesShiftedTimes, onDoubt } = this.#options
    // Another zone or format shifts a time by whole seconds. The id of a late event is one nanosecond after another id.
    const isShifted = (id - time) % 1_000_000_000n === 0n
    const fault = `${place} has the time ${dateText(time)}, but event #${sequence} of ${this.#stored.topic} has ${dateText(id)}`
    if (time > id || (!allowLate && (comparesTimes || (comparesShiftedTimes && isShifted)))) {
      throw new InputError(fault, { advice: timeAdvice, concernsAllRows: true })
    }
    if (isShifted || !allowLate) await onDoubt('time', `${fault}. ${timeAdvice}`)
  }

  #otherInput(
    { place, sequence, time = 0n }: Pick<SkippedEvent, 'place' | 'sequence' | 'time'>,
    mayBeChanged: boolean,
    hasSamePayload = false,
  ): InputError {
    const isNewInput = this.#skipped === 1 && time > this.#stored.last.id
    return new InputError(
      `${place} differs from event #${sequence} of ${this.#stored.topic} in the log: this is not the input of the ` +
        'interrupted import',
      {
        advice: this.#options.adviceOn({ mayBeChanged, isNewInput, hasSamePayload }),
        concernsAllRows: true,
      },
    )
  }
}

/** The input may be the export of a log that has redacted the event since. */
function isRedacted({ payload, attributes }: InputEvent): boolean {
  return payload.length === 0 && attributes?.metadata?.['redacted'] !== undefined
}

/** Returns hashes of all that an import stores of an event, and of its payload. The order of the members of its metadata does not count. */
function digestsOf({
  payload,
  attributes,
}: Pick<InputEvent, 'payload' | 'attributes'>): Pick<SkippedEvent, 'digest' | 'payloadDigest'> {
  const { type, tags, metadata } = attributes ?? {}
  const json = JSON.stringify([type, tags, metadata], withSortedMembers)
  const payloadDigest = createHash('sha1').update(payload).digest('base64')
  return {
    payloadDigest,
    digest: createHash('sha1').update(json).update(payloadDigest).digest('base64'),
  }
}

function withSortedMembers(_name: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
}
