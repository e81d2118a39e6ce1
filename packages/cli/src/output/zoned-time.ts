import type { TimeZone } from '@goethe/core/internal/arguments'

/** Formats a date in ISO 8601 as the clocks of a zone show it, with its offset. The default is UTC. */
export function formatZonedTime(date: Date, zone: TimeZone | undefined): string {
  if (zone === undefined) return date.toISOString()
  // An old offset may have seconds, which ISO 8601 cannot write.
  const offsetMs = Math.round(zone.offsetAt(date.getTime()) / 60_000) * 60_000
  const wall = new Date(date.getTime() + offsetMs).toISOString().slice(0, -1)
  const offset = new Date(Math.abs(offsetMs)).toISOString().slice(11, 16)
  return `${wall}${offsetMs < 0 ? '-' : '+'}${offset}`
}
