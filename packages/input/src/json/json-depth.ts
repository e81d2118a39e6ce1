/** Limits the nesting of JSON, because parsing takes about a hundred bytes of memory for each level. */
import { isJson } from '@goethe/protocol/text'
import { InputError } from '../input-error.js'
import { linesAdvice } from '../input-format.js'
import { JsonValueEnd } from './json-value-end.js'

/** Go's parser has this limit, and most others have a lower one. */
export const jsonDepthMax = 10_000

/** Throws if the bytes begin with an object or an array that has too many levels. */
export function checkJsonDepth(bytes: Uint8Array, place: string): void {
  if (!isTooDeep(bytes)) return
  const rowFault = `JSON with more than ${jsonDepthMax.toLocaleString('en')} levels`
  throw new InputError(`${place} has ${rowFault}`, {
    advice: `Check its brackets. ${linesAdvice} and no option that names a field`,
    rowFault,
  })
}

/** Like `isJson`, but false for JSON with too many levels, which it does not parse. */
export function isReadableJson(text: string): boolean {
  return (text.length <= jsonDepthMax || !isTooDeep(Buffer.from(text))) && isJson(text)
}

export function isTooDeep(bytes: Uint8Array): boolean {
  if (bytes.length <= jsonDepthMax) return false
  const start = bytes.findIndex((byte) => byte > 0x20)
  if (bytes[start] !== 0x5b && bytes[start] !== 0x7b) return false
  const value = new JsonValueEnd()
  value.find(bytes, start)
  return value.levels > jsonDepthMax
}
