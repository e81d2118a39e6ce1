/** Schemas for sizes and durations in a configuration: numbers, or texts with units. */
import { type ParsedText, durationOfText, sizeOfText } from '@goethe/core/internal/text'
import { z } from 'zod'

/** A number of bytes, or a size such as `8MB`. */
export function bytesSchema(min: number, max: number): z.ZodType<number> {
  return measured(sizeOfText, min, max)
}

/**
 * A number of milliseconds, or a duration such as `1m30s`. The name of such a setting ends with
 * `Ms`.
 */
export function durationSchema(min: number, max: number): z.ZodType<number> {
  return measured(
    (text) => (/^\d{1,15}$/.test(text) ? { value: Number(text) } : durationOfText(text)),
    min,
    max,
  )
}

/** A text that cannot be parsed stays a text, which the schema then refuses. */
function measured(
  parse: (text: string) => ParsedText<number>,
  min: number,
  max: number,
): z.ZodType<number> {
  const toNumber = (raw: unknown): unknown => {
    const parsed = typeof raw === 'string' ? parse(raw.trim()) : { value: raw }
    return 'value' in parsed ? parsed.value : raw
  }
  return z.preprocess(toNumber, z.int().min(min).max(max))
}
