/**
 * Sizes as people and programs write them, to the nearest byte:
 *
 *     512, 512B              bytes
 *     8kB, 8MB, 8GB, 8M      powers of 1000, up to PB
 *     8KiB, 8 MiB, 8Gi       powers of 1024, up to PiB
 *
 * Case does not count: `8mb` are 8 MB.
 */
import { timesUnit } from './decimal.js'
import type { ParsedText } from './parsed-text.js'

const prefixes = ['k', 'M', 'G', 'T', 'P']

/** Parses a size into bytes. */
export function sizeOfText(text: string): ParsedText<number> {
  const match = /^(\d{1,16}(?:\.\d{1,16})?) ?(?:([kmgtp])(i?))?b?$/i.exec(text)
  if (match === null) return { expected: 'a size such as 512, 100kB, 8MB, 64KiB or 2GiB' }
  const [, count = '', prefix = '', binary] = match
  const power = 1 + prefixes.findIndex((one) => one.toLowerCase() === prefix.toLowerCase())
  const bytes = Number(timesUnit(count, (binary ? 1024 : 1000) ** power))
  if (!Number.isSafeInteger(bytes)) return { expected: 'a size of less than 8 PiB' }
  if (bytes === 0 && Number(count) > 0) return { expected: 'a size of a byte or more' }
  return { value: bytes }
}

/** Formats bytes exactly, in the unit that gives the smallest whole number: `64 MiB`, `8 MB`. */
export function textOfSize(bytes: number): string {
  let text = String(bytes)
  let smallest = bytes
  for (const [index, prefix] of prefixes.entries()) {
    for (const [unit, name] of [
      [1000 ** (index + 1), `${prefix}B`],
      [1024 ** (index + 1), `${prefix.toUpperCase()}iB`],
    ] as const) {
      if (bytes % unit !== 0 || bytes / unit >= smallest) continue
      smallest = bytes / unit
      text = `${smallest} ${name}`
    }
  }
  return text
}
