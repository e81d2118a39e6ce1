import type { NackOptions } from '../api/consumer-api.js'

/** `instanceof` would miss the errors of another copy of this package. */
const mark = Symbol.for('goethe.PermanentError')

/** A handler throws this if no retry can help: the event becomes a dead letter at once. */
export class PermanentError extends Error {
  override name = 'PermanentError'

  constructor(message?: string, options?: { cause?: unknown }) {
    super(message, options)
    Object.defineProperty(this, mark, { value: true })
  }
}

export function isPermanent({ permanent, error }: NackOptions): boolean {
  return permanent ?? mark in Object(error)
}
