/** Checks of the arguments that the journal stores. */
import { ArgumentError } from '@goethe/core'
import { checkLabel, describeValue } from '@goethe/core/internal/arguments'
import { bytesOfText } from '@goethe/core/internal/text'
import { erasureTagsMax, foreverMs, idBytesMax, nameBytesMax } from './limits.js'

export function checkId(id: string): void {
  checkText('The id of a run', id, idBytesMax)
}

/** The character '#' separates the id from the name in keys. */
export function checkName(name: string): void {
  checkText('The name of an operation', name, nameBytesMax)
  if (name.includes('#')) {
    throw new ArgumentError(`The name of an operation must not contain '#'; got '${name}'`)
  }
}

export function checkTags(tags: readonly string[]): void {
  if (!Array.isArray(tags) || tags.length > erasureTagsMax) {
    throw new ArgumentError(
      `'tags' must be an array of at most ${erasureTagsMax} strings; got ${describeValue(tags)}`,
    )
  }
  for (const tag of tags) checkLabel('A tag', tag)
}

export function checkFunction(what: string, value: unknown): void {
  if (typeof value === 'function') return
  throw new ArgumentError(`${what} must be a function; got ${describeValue(value)}`)
}

/** A delay is often the distance to some time, so a negative one means at once. */
export function checkDelay(what: string, delayMs: number): number {
  if (Number.isFinite(delayMs) && delayMs <= foreverMs) return Math.max(Math.ceil(delayMs), 0)
  throw new ArgumentError(
    `${what} must be a number of milliseconds, up to 100 years; got ${describeValue(delayMs)}`,
  )
}

function checkText(what: string, text: string, bytesMax: number): void {
  checkLabel(what, text)
  if (bytesOfText(text).length <= bytesMax) return
  throw new ArgumentError(`${what} must have at most ${bytesMax} bytes; got '${text}'`)
}
