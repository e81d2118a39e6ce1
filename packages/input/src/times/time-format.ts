/** Reads dates in a form that the user describes with the directives of strptime, such as `%d.%m.%Y`. */
import { type DateParts, offsetMinutesOf } from '@goethe/core/internal/text'
import { InputError } from '../input-error.js'
import { timeCounts } from './number-times.js'
import { zoneNameInFormat } from './zone-names.js'

const months =
  'january february march april may june july august september october november december'.split(' ')
const weekdays = 'sunday monday tuesday wednesday thursday friday saturday'.split(' ')

/** These patterns match the English names, and their first three letters. */
export const monthPattern = patternOfNames(months)
export const weekdayPattern = patternOfNames(weekdays)

const shortNumber = String.raw`\d\d?`
export const offsetPattern = String.raw`(?:UTC|GMT)?(?:[+-]\d\d(?::?[0-5]\d)?|(?<=UTC|GMT)[+-]\d(?::[0-5]\d)?)|Z|UTC|GMT`

/** The part of a date that each directive reads, and its pattern. */
const directives: Readonly<Record<string, readonly [part: string, pattern: string]>> = {
  '%Y': ['year', String.raw`\d{4}`],
  '%y': ['year', String.raw`\d\d`],
  '%m': ['month', shortNumber],
  '%b': ['month', monthPattern],
  '%B': ['month', monthPattern],
  '%d': ['day', shortNumber],
  '%e': ['day', shortNumber],
  '%j': ['ordinal', String.raw`\d{1,3}`],
  '%a': ['weekday', weekdayPattern],
  '%A': ['weekday', weekdayPattern],
  '%H': ['hour', shortNumber],
  '%I': ['hour', shortNumber],
  '%p': ['half', '[ap]m'],
  '%M': ['minute', shortNumber],
  '%S': ['second', shortNumber],
  '%f': ['fraction', String.raw`\d{1,9}`],
  '%z': ['offset', offsetPattern],
  '%Z': ['zone', `${offsetPattern}|[a-z]{3,5}|[ecmp]t`],
}

const shorthands: Readonly<Record<string, string>> = {
  '%F': '%Y-%m-%d',
  '%D': '%m/%d/%y',
  '%T': '%H:%M:%S',
  '%R': '%H:%M',
  '%h': '%b',
  '%k': '%H',
  '%l': '%I',
}

// These find a zone that a format has as fixed text: an offset other than zero, or an id such as Europe/Berlin.
const offsetInFormat = /(?<=%[MSfp] ?\(?|UTC|GMT)[+-](?=0*:?0*[1-9])\d\d?(?::?\d\d)?/
const zoneIdInFormat = /(?<!%)\b(?!Etc\/(?:UTC|GMT)(?![+-]))[A-Z][A-Za-z]+(?:\/[A-Z][\w+-]+)+/

export interface WrittenDate extends DateParts {
  /** The name of its zone in capital letters, if it has one and no offset. */
  readonly zoneName?: string | undefined
}

/** A format that has one of these parts needs all before it. That catches `%M` in the place of `%m`. */
const partsBySize = ['year', 'month', 'day', 'hour', 'minute', 'second', 'fraction']

export class TimeFormat {
  readonly text: string
  /** The name or the offset of a zone that the format has as fixed text, and so does not read. */
  readonly ignoredZone: string | undefined
  /** Whether it has no time of day. */
  readonly isPlainDate: boolean
  readonly #pattern: RegExp

  /** Throws if the format cannot describe a time. */
  constructor(text: string) {
    const full = text.replaceAll(/%./gs, (token) => shorthands[token] ?? token)
    const tokens = full.trim().match(/%.?|\s+|./gs) ?? []
    const mistake = mistakeIn(tokens.filter((token) => token.startsWith('%') && token !== '%%'))
    if (mistake !== undefined) {
      throw new InputError(`--time-format '${text}' ${mistake}`, {
        advice: `For example, '%d.%m.%Y %H:%M:%S' reads 24.03.2022 18:30:00. The directives are ${Object.keys({ ...directives, ...shorthands }).join(' ')} %%. For numbers, pass one of ${timeCounts.map(({ name }) => name).join(', ')}`,
        fault: 'options',
      })
    }
    this.text = text
    this.isPlainDate = !tokens.some((token) => directives[token]?.[0] === 'hour')
    const [ignored] =
      zoneIdInFormat.exec(full) ?? zoneNameInFormat.exec(full) ?? offsetInFormat.exec(full) ?? []
    this.ignoredZone = /%z/i.test(full) ? undefined : ignored
    this.#pattern = new RegExp(`^${tokens.map(patternOfToken).join('')}$`, 'i')
  }

  /** Splits a date into its parts, without checking that it exists. Returns undefined for a text in another form. */
  partsOf(text: string): WrittenDate | undefined {
    const groups = this.#pattern.exec(text)?.groups
    if (groups === undefined) return undefined
    const { hour = 0, minute = 0, second = 0, half, fraction, weekday } = groups
    const [year, month, day] = dayOf(groups) ?? []
    if (year === undefined) return undefined
    const zone = groups['offset'] ?? groups['zone']
    const isOffset = zone !== undefined && /^(?:Z|UTC|GMT)$|\d/i.test(zone)
    if (half !== undefined && (Number(hour) < 1 || Number(hour) > 12)) return undefined
    return {
      year,
      month: month!,
      day: day!,
      hour: half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0),
      minute: Number(minute),
      second: Number(second),
      nanoseconds: fraction === undefined ? 0n : BigInt(fraction.padEnd(9, '0')),
      offsetMinutes: isOffset ? offsetMinutesOf(isoOffsetOf(zone)) : undefined,
      weekday: weekday?.slice(0, 3).toLowerCase(),
      zoneName: isOffset ? undefined : zone?.toUpperCase(),
    }
  }
}

/** Turns `GMT+2` into `+02`. */
function isoOffsetOf(offset: string): string {
  return offset.replace(/^\w*([+-])(\d(?=:|$))?/, (_, sign: string, hour?: string) =>
    hour === undefined ? sign : `${sign}0${hour}`,
  )
}

/** Returns undefined if the year has no day with that number. */
function dayOf(
  groups: Record<string, string>,
): [year: number, month: number, day: number] | undefined {
  const { month = '1', day = 1, ordinal } = groups
  const year = yearOf(groups['year']!)
  if (ordinal === undefined) {
    const number =
      Number(month) || months.findIndex((name) => name.startsWith(month.toLowerCase())) + 1
    return [year, number, Number(day)]
  }
  const date = new Date(new Date(0).setUTCFullYear(year, 0, Number(ordinal)))
  return date.getUTCFullYear() === year
    ? [year, date.getUTCMonth() + 1, date.getUTCDate()]
    : undefined
}

function mistakeIn(used: readonly string[]): string | undefined {
  const unknown = used.find((token) => directives[token] === undefined)
  if (unknown !== undefined) return `has the unknown directive ${unknown}`
  const parts = used.flatMap((token) => (token === '%j' ? ['month', 'day'] : directives[token]![0]))
  const repeated = parts.find((part, at) => parts.indexOf(part) !== at)
  if (repeated !== undefined) return `has the ${repeated} twice`
  const count = partsBySize.filter((part) => parts.includes(part)).length
  const missing = partsBySize.slice(0, Math.max(count, 1)).find((part) => !parts.includes(part))
  if (missing !== undefined) return `has no ${missing}`
  if (used.includes('%I') === used.includes('%p')) return undefined
  return 'must have both %I and %p for a 12-hour clock, or only %H for a 24-hour clock'
}

function patternOfToken(token: string, at: number, tokens: readonly string[]): string {
  if (token === '%%') return '%'
  if (token.trim() === '') return String.raw`\s+`
  const [part, pattern] = directives[token] ?? []
  if (part === undefined) return RegExp.escape(token)
  // Numbers without a separator need their leading zeros: 2024111 could be in January or in November.
  const touchesNumber = [tokens[at - 1], tokens[at + 1]].some(isNumber)
  if (token === '%j' && touchesNumber) return String.raw`(?<${part}>\d{3})`
  if (pattern !== shortNumber) return `(?<${part}>${pattern})`
  return String.raw`(?<${part}>\d\d| ${touchesNumber ? '' : '?'}\d)`
}

function isNumber(token = ''): boolean {
  return directives[token]?.[1].startsWith(String.raw`\d`) ?? false
}

/** As in POSIX, two digits mean a year from 1969 to 2068. */
function yearOf(digits: string): number {
  const year = Number(digits)
  if (digits.length === 4) return year
  return year + (year < 69 ? 2000 : 1900)
}

function patternOfNames(names: readonly string[]): string {
  return [...names, ...names.map((name) => name.slice(0, 3))].join('|')
}
