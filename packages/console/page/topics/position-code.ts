import { idOrTimeOfText } from '@goethe/core/internal/arguments'

const nanosecondsPerMs = 1_000_000n

/** The TypeScript for a time or an id as the server reads it. What the server refuses stays text. */
export function positionCode(text: string): string {
  const now = BigInt(Date.now()) * nanosecondsPerMs
  const parsed = idOrTimeOfText(text, now)
  if (!('value' in parsed)) return JSON.stringify(text)
  const { value } = parsed
  if (/^(now|-)/.test(text)) return `new Date(Date.now() - ${(now - value) / nanosecondsPerMs})`
  if (/^\d+$/.test(text) || value % nanosecondsPerMs !== 0n) return `${value}n`
  // The server reads a time without a zone as UTC, and JavaScript as local time.
  const date = new Date(Number(value / nanosecondsPerMs)).toISOString()
  return `new Date("${date.replace('T00:00:00.000Z', '')}")`
}
