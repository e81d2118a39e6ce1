import {
  type DateParts,
  type ParsedText,
  calendarDatesOfDigits,
  datePartsOf,
  timeOfParts,
  timeOfText,
} from '@goethe/core/internal'
import { LocalTimes, type OrderOptions } from './local-times.js'
import { formatsAdvice } from './time-format-advice.js'
import { TimeFormat } from './time-format.js'

/** Options that say how the times of an input are written. */
export interface TimeOptions extends OrderOptions {
  /** The form of all times, with the directives of strptime: `%d.%m.%Y %H:%M`. Default: ISO 8601, or UNIX time. */
  timeFormat?: string
  /** The zone of times that have no offset, such as `Europe/Berlin` or `-07:00`. Default: UTC. */
  timeZone?: string
}

/**
 * Parses the time in a field of an event, and returns UNIX nanoseconds. The field holds a date, or
 * a number of seconds, milliseconds, microseconds or nanoseconds since 1970. The size of the number
 * shows the unit, without ambiguity between the years 1973 and 5138. Numbers with more digits than
 * JavaScript keeps must be passed as text or bigint.
 */
export function timeOfField(value: unknown): ParsedText<bigint> {
  return isScalar(value) ? withinRange(timeOfFieldText(String(value))) : outOfRange
}

/** Writes a time for a message. */
export function dateText(time: bigint): string {
  return new Date(Number(time / 1_000_000n)).toISOString()
}

/**
 * Parses the times in one field of an input. A number below 100 million is a UNIX time before March 1973, so it
 * probably means something else. But once an input has begun with such seconds, as a simulation does, all of them count.
 */
export class FieldTimes {
  readonly #onEarly: (time: bigint) => void
  readonly #format: TimeFormat | undefined
  readonly #localTimes: LocalTimes | undefined
  #hasEarlyTimes = false
  #hasTimes = false

  /** `onEarly` gets the first such time. Throws for a wrong format or zone. */
  constructor(onEarly: (time: bigint) => void, options: TimeOptions = {}) {
    const { timeFormat, timeZone } = options
    this.#onEarly = onEarly
    this.#format = timeFormat === undefined ? undefined : new TimeFormat(timeFormat)
    this.#localTimes = timeZone === undefined ? undefined : new LocalTimes(timeZone, options)
  }

  /** Says how many of the times so far fell into a change of the clocks. */
  get notes(): string[] {
    return this.#localTimes?.notes ?? []
  }

  /** Whether the last time lies before the previous one only because it was taken for the first pass of a repeated hour. */
  get hasGoneBack(): boolean {
    return this.#localTimes?.hasGoneBack ?? false
  }

  /** Takes the times in the order of their rows. */
  of(value: unknown, topic?: string): ParsedText<bigint> {
    const time = isScalar(value) ? this.#ofText(String(value).trim(), topic) : outOfRange
    this.#hasTimes ||= 'value' in time
    return time
  }

  /** Returns `adviceOn` for later, with what is known now. */
  lazyAdviceOn(value: unknown): () => string {
    const hasTimes = this.#hasTimes
    return () => this.adviceOn(value, hasTimes)
  }

  /** Says what the user can do about a value that `of` has refused. That is slow, because it tries many formats. */
  adviceOn(value: unknown, hasTimes = this.#hasTimes): string {
    const text = isScalar(value) ? String(value).trim() : ''
    const correct = 'Correct or remove the row. --dry-run lists such rows'
    const leaveOut =
      'To leave out comments or a footer, pass --comment PREFIX or --skip-footer COUNT'
    if (!/\d/.test(text)) return `${correct}. ${leaveOut}`
    const parts = this.#partsOf(text)
    const wall = parts && timeOfParts(parts)
    if (wall !== undefined && 'value' in wall) {
      if (this.#localTimes?.isRepeated(wall.value)) return this.#localTimes.adviceOnOrder
      return 'An id cannot hold this time. Remove such rows, or leave out --time-field: the events then get the present time'
    }
    const formats = formatsAdvice(text)
    if (hasTimes) {
      if (formats === undefined) return `${correct}. ${leaveOut}`
      return `${correct}. If the earlier rows were misread, use a new log and pass ${formats}`
    }
    const zone = this.#localTimes === undefined && !formats?.includes('%z')
    return (
      (formats === undefined
        ? "Correct the row, or describe its time with --time-format, such as '%d.%m.%Y %H:%M'. Months need numbers or English names"
        : `Pass ${formats}`) +
      (zone ? '. For local times, also pass --time-zone ZONE' : '') +
      (formats === undefined ? `. ${leaveOut}` : '')
    )
  }

  #partsOf(text: string): DateParts | undefined {
    return this.#format === undefined ? datePartsOf(text) : this.#format.partsOf(text)
  }

  #ofText(text: string, topic: string | undefined): ParsedText<bigint> {
    const parts = this.#partsOf(text)
    if (parts === undefined && this.#format !== undefined) {
      return { expected: `a date in the form '${this.#format.text}'` }
    }
    const time = parts === undefined ? this.#ofNumber(text) : timeOfParts(parts)
    const zone = this.#localTimes
    if (zone === undefined || 'expected' in time) return withinRange(time)
    const isLocal = parts !== undefined && parts.offsetMinutes === undefined
    return withinRange(
      isLocal ? zone.timeOf(time.value, topic) : { value: zone.follow(time.value, topic) },
    )
  }

  #ofNumber(value: string): ParsedText<bigint> {
    const time = timeOfField(value)
    if (this.#hasEarlyTimes || !earlyNumber.test(value)) return time
    const other = otherMeaningOf(value.replace(',', '.'))
    if (other !== undefined) return { expected: other }
    if ('value' in time) {
      this.#hasEarlyTimes = true
      this.#onEarly(time.value)
    }
    return time
  }
}

const earlyNumber = /^\d{1,8}([.,]\d+)?$/

/** Ways to count days, each with its number for 1 January 1970. */
const dayCounts = [
  ['the day number of a spreadsheet', 25_569],
  ['a Julian day', 2_440_587.5],
] as const

/** The days from 1970 to 2099. */
const recentDays = 47_482

/** Says how to write the date that a small number may mean. */
function otherMeaningOf(number: string): string | undefined {
  for (const [name, start] of dayCounts) {
    const days = Number(number) - start
    if (days < 0 || days >= recentDays) continue
    const date = new Date(Math.round(days * 86_400) * 1000).toISOString().slice(0, 19)
    return `a date such as ${date}, if it is ${name}. Export the times as text in this form`
  }
  const dates = calendarDatesOfDigits(number.split('.')[0]!)
  return dates.length === 0 ? undefined : `a date such as ${dates.join(' or ')}`
}

function isScalar(value: unknown): value is string | number | bigint {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'bigint'
}

/** One more than the highest possible id. */
const timeEnd = 2n ** 64n - 1n

const outOfRange = { expected: 'a date or UNIX time, from 1970 to 2554' }

function withinRange(time: ParsedText<bigint>): ParsedText<bigint> {
  return 'expected' in time || (time.value >= 0n && time.value < timeEnd) ? time : outOfRange
}

function timeOfFieldText(text: string): ParsedText<bigint> {
  const [, whole, fraction = ''] = /^(\d{1,20})(?:\.(\d+))?$/.exec(text) ?? []
  if (whole === undefined) return timeOfText(text)
  // A short number with a fraction may be the seconds of a simulation, which `FieldTimes` decides.
  const dates = fraction === '' || whole.length > 8 ? calendarDatesOfDigits(whole) : []
  // 20190503 probably means a date. As a UNIX time, it would be a day in 1970.
  if (dates.length > 0) return { expected: `a date such as ${dates.join(' or ')}` }
  const size = Number(whole)
  // The decimal places that seconds, milliseconds, microseconds and nanoseconds have in
  // nanoseconds.
  const digits = size < 1e11 ? 9 : size < 1e14 ? 6 : size < 1e17 ? 3 : 0
  return { value: BigInt(whole + fraction.padEnd(digits, '0').slice(0, digits)) }
}
