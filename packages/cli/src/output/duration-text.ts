import { durationUnitsMs } from '@goethe/core/contract'

/**
 * Formats a duration in its two largest units, as `parseDuration` accepts it: `3d 4h`, `1m 5s`, `12
 * ms`.
 */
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

/** Formats a duration exactly, in words that `parseDuration` accepts: `1 hour 30 minutes`. */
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
