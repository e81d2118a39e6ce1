import { ageOfText, durationOfText } from '@goethe/core/internal/text'
import { InvalidArgumentError } from 'commander'
import { valueOfText } from './parsed-text.js'

/**
 * Parses a duration such as `500ms`, `30s`, `5m`, `1h30m`, `7d` or `2w`, and returns milliseconds.
 */
export function parseDuration(text: string): number {
  return valueOfText(durationOfText(text))
}

/** Parses a duration that must be longer than zero, and returns milliseconds. */
export function parsePositiveDuration(text: string): number {
  return positive(parseDuration(text))
}

/** Parses the age after which events are removed, and returns milliseconds. */
export function parseAge(text: string): number {
  return positive(valueOfText(ageOfText(text)))
}

function positive(ms: number): number {
  if (ms > 0) return ms
  throw new InvalidArgumentError('It must be longer than zero.')
}
