/** Counts, sizes and durations in the output for people. */
import { durationUnitsMs } from './duration-text.js'

const decimalUnits = ['B', 'kB', 'MB', 'GB', 'TB', 'PB']

/** Formats a number with separators between thousands: `116,196`. */
export function formatCount(count: number): string {
  // An Intl.NumberFormat of our own would load the locale data at the start of each program.
  return count.toLocaleString('en-US')
}

/** Formats a number of bytes in the largest suitable unit: `17.4 MB`. */
export function formatSize(bytes: number): string {
  let value = bytes
  let unit = 0
  while (value >= 999.5 && unit < decimalUnits.length - 1) {
    value /= 1000
    unit++
  }
  const digits = unit === 0 || value >= 99.5 ? 0 : 1
  return `${value.toFixed(digits)} ${decimalUnits[unit]}`
}

/** Formats a number with its noun: `1 event`, `2,000 events`. */
export function plural(count: number, noun: string): string {
  return `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`
}

/** Rounds a duration to its two largest units: `3d 4h`, `1m 5s`, `12 ms`. */
export function formatDuration(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`
  const units = Object.entries(durationUnitsMs)
    .filter(([unit]) => unit !== 'ms' && unit !== 'w')
    .reverse()
  let rest = Math.round(ms / 1000) * 1000
  const parts: string[] = []
  for (const [unit, width] of units) {
    const count = Math.floor(rest / width)
    rest -= count * width
    if (count > 0 && parts.length < 2) parts.push(`${count}${unit}`)
    else if (parts.length > 0) break
  }
  return parts.join(' ')
}

/** Formats a duration exactly, in words that `durationOfText` accepts: `1 hour 30 minutes`. */
export function durationInWords(ms: number): string {
  let rest = ms
  const parts: string[] = []
  for (const [unit, unitMs] of [
    ['day', durationUnitsMs.d],
    ['hour', durationUnitsMs.h],
    ['minute', durationUnitsMs.m],
    ['second', durationUnitsMs.s],
    ['millisecond', durationUnitsMs.ms],
  ] as const) {
    const count = Math.floor(rest / unitMs)
    rest %= unitMs
    if (count > 0) parts.push(`${count} ${unit}${count === 1 ? '' : 's'}`)
  }
  return parts.join(' ')
}
