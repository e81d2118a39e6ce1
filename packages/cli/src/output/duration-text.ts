import { durationUnitsMs } from '@goethe/core/internal'

export { formatDuration } from '@goethe/core/internal'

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
