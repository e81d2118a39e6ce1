/**
 * Reads what users type into fields. It takes the forms of the command line, and all that the console prints, such as
 * `1,000`, `#42`, `5 minutes ago`, and a time in the chosen zone.
 */
import { TimeZone, positionInUtc } from '@goethe/core/internal/arguments'
import { type ParsedText, ageOfText, sizeOfText, timeOfText } from '@goethe/core/internal/text'

/** A whole number, with or without commas between its thousands. */
const digits = String.raw`\d+|\d{1,3}(?:,\d{3})+`

export function typedCount(typed: string): ParsedText<number> {
  const count = Number(
    new RegExp(`^(${digits})( events?)?$`).exec(typed.trim())?.[1]?.replaceAll(',', ''),
  )
  return count >= 1 && Number.isSafeInteger(count)
    ? { value: count }
    : { expected: 'a whole number from 1' }
}

/** Returns bytes. A size needs its unit, because 10 more likely means megabytes or gigabytes than bytes. */
export function typedSize(typed: string): ParsedText<number> {
  const text = withoutCommas(typed)
  if (!/[a-z]$/i.test(text)) return { expected: 'a number with a unit, such as 500 MB or 10 GB' }
  return positive(sizeOfText(text))
}

/** Returns milliseconds. */
export function typedAge(typed: string): ParsedText<number> {
  return positive(ageOfText(withoutCommas(typed)))
}

/** Returns the text of a position for the server, which would read a date without an offset as UTC. */
export function typedPosition(typed: string, timeZone: string): string {
  const text = typed.trim()
  const [, mark, sequence = ''] = new RegExp(`^(after #|#|seq:)?(${digits})$`).exec(text) ?? []
  // Other numbers may be ids, or meant as dates.
  if (mark !== undefined || sequence.includes(','))
    return `seq:${BigInt(sequence.replaceAll(',', '')) + (mark === 'after #' ? 1n : 0n)}`
  const ago = /^(\d.*) ago$/.exec(text)?.[1]
  return ago === undefined ? positionInUtc(text, new TimeZone(timeZone)) : `-${ago}`
}

/** The reverse of `typedPosition`. It prints a date as the tables do, with its offset only in an hour that the clocks repeat. */
export function positionText(position: string, timeZone: string): string {
  const time = timeOfText(position)
  if ('expected' in time || time.value < 0n) return position
  const zone = new TimeZone(timeZone)
  const ms = Number(time.value / 1_000_000_000n) * 1000
  const offsetMs = zone.offsetAt(ms)
  const wall = new Date(ms + offsetMs).toISOString().slice(0, 19).replace('T', ' ')
  const text = wall + (/[.,]\d+/.exec(position)?.[0] ?? '')
  if (zone.firstTimeAt(ms + offsetMs) === ms) return text
  return (
    text + (offsetMs < 0 ? '-' : '+') + new Date(Math.abs(offsetMs)).toISOString().slice(11, 16)
  )
}

export function mistakeText(
  field: string,
  typed: string,
  { expected }: { expected: string },
): string {
  return `"${field}" is '${typed}', but should be ${expected}`
}

function withoutCommas(typed: string): string {
  return typed.trim().replace(/^\d{1,3}(,\d{3})+(?!\d)/, (number) => number.replaceAll(',', ''))
}

function positive(parsed: ParsedText<number>): ParsedText<number> {
  return 'value' in parsed && parsed.value === 0 ? { expected: 'more than zero' } : parsed
}
