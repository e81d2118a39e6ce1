import { timeMin } from '@goethe/core/internal/arguments'
import { dateOf } from '@goethe/core/internal/basics'
import {
  type ParsedText,
  calendarDatesOfDigits,
  datePartsOf,
  timeOfParts,
  timeOfText,
} from '@goethe/core/internal/text'
import { InputError } from '../input-error.js'
import { LocalTimes } from './local-times.js'
import {
  type Digits,
  type TimeCount,
  digitsOf,
  timeCounts,
  timeOfCount,
  unixCountOf,
} from './number-times.js'
import type { OrderOptions, RepeatedHour } from './repeated-hour.js'
import { formatsAdvice, hasOtherReading } from './time-format-advice.js'
import { TimeFormat, type WrittenDate } from './time-format.js'
import { zoneOfName, offsetsMsOfName, zonesNeededFor } from './zone-names.js'

/** Options that say how the times of an input are written. */
export interface TimeOptions extends OrderOptions {
  /** The form of all times, with the directives of strptime: `%d.%m.%Y %H:%M`, or a count such as `unix-ms`. Default: ISO 8601, or UNIX time. */
  timeFormat?: string
  /** The zone of times that have no offset, such as `Europe/Berlin` or `-07:00`. Default: UTC. */
  timeZone?: string
}

/** Writes a time for a message. */
export function dateText(time: bigint): string {
  return dateOf(time).toISOString()
}

/**
 * Parses the times in one field of an input, and returns UNIX nanoseconds. Without a format, the field holds a date or a
 * UNIX time. Numbers with more digits than JavaScript keeps must be passed as text or bigint.
 *
 * Some numbers may mean something else, such as 46083 or 230324183000. They are refused, unless an earlier number of
 * their size has shown that the input has UNIX times.
 */
export class FieldTimes {
  readonly #onEarly: (time: bigint) => void
  readonly #format: TimeFormat | undefined
  readonly #count: TimeCount | undefined
  readonly #localTimes: LocalTimes | undefined
  /** The numbers of digits that UNIX times have had. All times before March 1973 count as 8. */
  readonly #unixLengths = new Set<number>()
  /** The name that the input has had for each offset of the zone. */
  readonly #zoneNames = new Map<number, string>()
  readonly #zonesOfNames = new Map<string, LocalTimes>()
  #hasTimes = false

  /** `onEarly` gets the first UNIX time before March 1973, as a simulation has them. Throws for a wrong format or zone. */
  constructor(onEarly: (time: bigint) => void, options: TimeOptions = {}) {
    const { timeFormat, timeZone } = options
    this.#onEarly = onEarly
    const countName = timeFormat === '%s' ? 'unix-s' : timeFormat
    this.#count = timeCounts.find(({ name }) => name === countName)
    this.#format = timeFormat === undefined || this.#count ? undefined : new TimeFormat(timeFormat)
    this.#localTimes = timeZone === undefined ? undefined : new LocalTimes(timeZone, options)
    if (timeZone === undefined) refuseIgnoredZone(this.#format)
  }

  /** Says how many of the times so far fell into a change of the clocks. */
  get notes(): string[] {
    return this.#localTimes?.notes ?? []
  }

  /** Undefined without a zone. */
  get repeatedHour(): RepeatedHour | undefined {
    return this.#localTimes?.repeatedHour
  }

  /** Takes the times in the order of their rows. Throws if the options do not tell which of two instants is meant. */
  of(value: unknown, topic = '', place = 'A row'): ParsedText<bigint> {
    const time = isScalar(value) ? this.#ofText(String(value).trim(), topic, place) : outOfRange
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
    const digits = digitsOf(text)
    if (digits?.mayBeRounded && (this.#format ?? this.#count) === undefined) {
      return `Export the times as dates, or with all their digits. If the number is exact, pass --time-format ${unixCountOf(digits).name}`
    }
    const before = (this.#format ?? this.#count) === undefined ? negativeDigitsOf(text) : undefined
    if (before !== undefined)
      return `${correct}. For UNIX times before 1970, pass their unit, as in --time-format unix-s or unix-ms`
    const parts = this.#partsOf(text)
    const interval = intervalIn(text)
    if (interval === 'sure' || (interval === 'likely' && !hasTimes)) {
      const asOffset = interval === 'likely' && formatsAdvice(text, true)
      return `Remove the end of each interval${asOffset ? `. If it is an offset, pass ${asOffset}` : ''}`
    }
    const wall = parts && timeOfParts(parts)
    if (wall !== undefined && 'value' in wall) {
      const name = parts!.zoneName
      if (name !== undefined && 'expected' in this.#offsetMsOf(name, wall.value)) {
        return this.#localTimes === undefined
          ? `Pass ${zonesNeededFor(name)
              .map((zone) => `--time-zone ${zone}`)
              .join(' or ')}`
          : `Correct --time-zone, or import each zone by itself. If the input uses ${name} for any local time, write it into --time-format in place of %Z`
      }
      return 'An event cannot have this time. Remove such rows, or leave out --time-field: the events then get the present time'
    }
    const formats = formatsAdvice(text, this.#localTimes !== undefined)
    if (hasTimes) {
      if (formats === undefined) return `${correct}. ${leaveOut}`
      return `${correct}. If the earlier rows were misread, use a new log and pass ${formats}`
    }
    const zone = this.#localTimes === undefined && !/%z/i.test(formats ?? '')
    return (
      (formats === undefined
        ? "Correct the row, or describe its time with --time-format, such as '%d.%m.%Y %H:%M'. Months need numbers or English names"
        : `Pass ${formats}`) +
      (zone ? '. For local times, also pass --time-zone ZONE' : '') +
      (formats === undefined ? `. ${leaveOut}` : '')
    )
  }

  #partsOf(text: string): WrittenDate | undefined {
    if (this.#count !== undefined) return undefined
    return this.#format === undefined ? datePartsOf(text) : this.#format.partsOf(text)
  }

  #ofText(text: string, topic: string, place: string): ParsedText<bigint> {
    const parts = this.#partsOf(text)
    if (parts === undefined && this.#format !== undefined) {
      return { expected: `a date in the form '${this.#format.text}'` }
    }
    const interval = (parts?.offsetMinutes ?? 0) < 0 && parts!.second === 0 && intervalIn(text)
    if (interval === 'sure' || (interval === 'likely' && !this.#hasTimes && !this.#format)) {
      return { expected: 'a single time, not an interval' }
    }
    const written = parts === undefined ? this.#ofNumber(text) : timeOfParts(parts)
    if ('expected' in written) return written
    let time = written.value
    let isLocal = parts === undefined ? this.#count?.isLocal : parts.offsetMinutes === undefined
    if (parts?.zoneName !== undefined) {
      const offset = this.#offsetMsOf(parts.zoneName, time)
      if ('expected' in offset) return offset
      isLocal = offset.value === undefined
      time -= BigInt(offset.value ?? 0) * 1_000_000n
    }
    const zone = this.#localTimes
    if (zone === undefined) return withinRange({ value: time })
    if (time < timeMin - dayNs || time > timeEnd) return outOfRange
    const isPlainDate =
      parts !== undefined && (this.#format?.isPlainDate ?? text.length <= 'YYYY-MM-DD'.length)
    const value = isLocal
      ? zone.timeOf(time, topic, place, isPlainDate)
      : zone.repeatedHour.follow(time, topic, place)
    return withinRange({ value })
  }

  /**
   * The offset that an abbreviation such as CST means. The zone of --time-zone chooses among its meanings. For an
   * unknown abbreviation, that zone decides alone and the value is undefined, unless the input has shown other names
   * for it.
   */
  #offsetMsOf(name: string, local: bigint): ParsedText<number | undefined> {
    const offsetsMs = offsetsMsOfName(name)
    const zone = this.#localTimes
    if (zone === undefined) {
      if (offsetsMs.length === 1) return { value: offsetsMs[0] }
      return { expected: `a time with a known offset, which ${name} does not tell` }
    }
    const shown = zone.offsetsMsAt(local)
    const value = offsetsMs.find((offsetMs) => shown.includes(offsetMs))
    const isUnknown = offsetsMs.length === 0
    for (const [offsetMs, other] of isUnknown ? this.#zoneNames : []) {
      if (other === name || (offsetMs !== shown[0] && offsetsMsOfName(other).length === 0)) continue
      return { expected: `a time of the zone in --time-zone, which an earlier row calls ${other}` }
    }
    if (value === undefined && (!isUnknown || this.#isForeign(name, local, shown))) {
      return {
        expected: `a time of the zone in --time-zone, whose clocks did not show ${name} then`,
      }
    }
    if (shown.length > 0) this.#zoneNames.set(value ?? shown[0]!, name)
    return { value }
  }

  /**
   * Whether the zone that usually has this abbreviation had none of the offsets `shown`. It also looks half a year
   * later, because some regions of such a zone keep their standard time in summer.
   */
  #isForeign(name: string, local: bigint, shown: readonly number[]): boolean {
    const zoneId = zoneOfName(name)
    if (zoneId === undefined || shown.length === 0) return false
    const usual = this.#zonesOfNames.getOrInsertComputed(zoneId, () => new LocalTimes(zoneId, {}))
    const halfYearLater = local + 182n * dayNs
    return ![local, halfYearLater].some((time) =>
      usual.offsetsMsAt(time).some((offsetMs) => shown.includes(offsetMs)),
    )
  }

  #ofNumber(text: string): ParsedText<bigint> {
    const digits = digitsOf(text)
    if (this.#count !== undefined) {
      if (digits !== undefined) return { value: timeOfCount(digits, this.#count) }
      // Without a format, a negative number more likely stands for a missing time.
      const before = this.#count.startSeconds === 0n ? negativeDigitsOf(text) : undefined
      if (before !== undefined) return { value: -timeOfCount(before, this.#count) }
      return { expected: `a number in the form '${this.#count.name}'` }
    }
    if (digits === undefined) {
      const other = /^\d{1,8},\d+$/.test(text) && otherMeaningOf(text.replace(',', '.'))
      return other ? { expected: other } : timeOfText(text)
    }
    const length = Math.max(digits.whole.length, earlyLengthMax)
    const isKnown = this.#unixLengths.has(length)
    const expected = calendarMeaningOf(digits) ?? (isKnown ? undefined : doubtAbout(digits))
    if (expected !== undefined) return { expected }
    const value = timeOfCount(digits, unixCountOf(digits))
    if (isKnown) return { value }
    if (length === earlyLengthMax) this.#onEarly(value)
    // Loggers write zeros for a missing date.
    if (length === earlyLengthMax || digits.whole[0] !== '0') this.#unixLengths.add(length)
    return { value }
  }
}

/** Without a zone, the times of such a format would count as UTC. */
function refuseIgnoredZone(format: TimeFormat | undefined): void {
  if (format?.ignoredZone === undefined) return
  const { text, ignoredZone } = format
  const isZoneId = ignoredZone.includes('/')
  const isOffset = /^[+-]/.test(ignoredZone)
  const better = `--time-format '${isZoneId ? text : text.replace(ignoredZone, isOffset ? '%z' : '%Z')}'`
  const zones = isZoneId ? [ignoredZone] : isOffset ? [] : zonesNeededFor(ignoredZone)
  const choices =
    zones.length === 0 ? [better] : zones.map((zone) => `${better} --time-zone ${zone}`)
  throw new InputError(
    `--time-format '${text}' has the zone ${ignoredZone} as fixed text, so it would read the times as UTC`,
    {
      advice: `Pass ${choices.join(', or ')}`,
      fault: 'options',
    },
  )
}

/** `18:30-18:45` is an interval, because no zone has that offset. `08:00-09:00` is likely to be one, because it is short. `08:00 -0900` is not. */
function intervalIn(text: string): 'sure' | 'likely' | undefined {
  const [, ...numbers] = /(?<![T\d:])(\d\d?):(\d\d) ?-(\d\d):?(\d\d)(?!\d)/.exec(text) ?? []
  if (numbers.length === 0) return undefined
  const [start, end] = [0, 2].map((at) => Number(numbers[at]) * 60 + Number(numbers[at + 1]))
  if (end! > 12 * 60 || end! % 30 !== 0) return 'sure'
  return end! > start! && end! - start! <= 60 && /\d-\d\d:/.test(text) ? 'likely' : undefined
}

/** A number below 100 million is a UNIX time before March 1973. */
const earlyLengthMax = 8

/** 20190503 probably means a date. A short number with a fraction may also be the seconds of a simulation. */
function calendarMeaningOf({ whole, fraction }: Digits): string | undefined {
  const dates = fraction === '' || whole.length > earlyLengthMax ? calendarDatesOfDigits(whole) : []
  return dates.length === 0 ? undefined : `a date such as ${dates.join(' or ')}`
}

/** Says what the first number of its size should be, if it may be no UNIX time. */
function doubtAbout(digits: Digits): string | undefined {
  const { whole, fraction, mayBeRounded } = digits
  const other = whole.length <= earlyLengthMax ? otherMeaningOf(`${whole}.${fraction}`) : undefined
  if (other !== undefined) return other
  if (mayBeRounded)
    return 'a number with all its digits, which one with this exponent has probably lost'
  return hasOtherReading(digits) ? 'a time with only one meaning' : undefined
}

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

function negativeDigitsOf(text: string): Digits | undefined {
  return text.startsWith('-') ? digitsOf(text.slice(1)) : undefined
}

function isScalar(value: unknown): value is string | number | bigint {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'bigint'
}

/** One more than the highest possible id. */
const timeEnd = 2n ** 64n - 1n

const dayNs = 86_400_000_000_000n

const outOfRange = { expected: 'a date or UNIX time in the years 1 to 2554' }

function withinRange(time: ParsedText<bigint>): ParsedText<bigint> {
  return 'expected' in time || (time.value >= timeMin && time.value < timeEnd) ? time : outOfRange
}
