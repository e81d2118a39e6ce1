/** The server reads a date without a zone as UTC, but the reader means the zone that the page shows. */
import { timeOfText } from '@goethe/core/internal'

const dayMs = 86_400_000

/** Adds the zone's offset to a date that has none. A skipped or repeated time gets the offset before the change. */
export function typedPosition(typed: string, timeZone: string): string {
  const text = typed.trim()
  const wall = text.replace(/^\d{4}-\d\d$/, '$&-01').replace(/^\d{4}-\d\d-\d\d$/, '$&T00:00')
  const wallMs = msOf(`${wall}Z`)
  if (wallMs === undefined) return text
  const format = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' })
  const offsetAt = (time: number): string => /[+-]\d\d:\d\d/.exec(format.format(time))?.[0] ?? 'Z'
  const offsets = [wallMs - dayMs, wallMs + dayMs].map(offsetAt)
  const isInForce = (offset: string): boolean => offsetAt(msOf(wall + offset)!) === offset
  return wall + (offsets.find(isInForce) ?? offsets[0]!)
}

function msOf(text: string): number | undefined {
  const time = timeOfText(text)
  return 'value' in time ? Number(time.value / 1_000_000n) : undefined
}
