import { sizeOfText } from '@goethe/core/internal/text'
import { InvalidArgumentError } from 'commander'
import { valueOfText } from './parsed-text.js'

/** Parses a whole number from 1. */
export function parseCount(text: string): number {
  const count = Number(text)
  if (/^\d+$/.test(text) && count >= 1 && Number.isSafeInteger(count)) return count
  throw new InvalidArgumentError('It must be a whole number from 1.')
}

/**
 * Parses a size of at least one byte: `512`, `100kB`, `10GB` (powers of 1000), or `64KiB`, `2GiB`
 * (powers of 1024).
 */
export function parseSize(text: string): number {
  const bytes = valueOfText(sizeOfText(text))
  if (bytes > 0) return bytes
  throw new InvalidArgumentError('It must be a size such as 512, 100kB, 8MB, 64KiB or 2GiB.')
}
