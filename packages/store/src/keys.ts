import type { AbstractIteratorOptions } from 'abstract-level'

export type KeyRange = Pick<
  AbstractIteratorOptions<Uint8Array, Uint8Array>,
  'gt' | 'gte' | 'lt' | 'lte'
>

/** As in abstract-level, `gte` and `lte` take precedence. */
export function isWithin({ gt, gte, lt, lte }: KeyRange, key: Uint8Array): boolean {
  const isAbove = gte ? Buffer.compare(key, gte) >= 0 : !gt || Buffer.compare(key, gt) > 0
  return isAbove && (lte ? Buffer.compare(key, lte) <= 0 : !lt || Buffer.compare(key, lt) < 0)
}

/** A text for maps and sets, with one character for each byte. */
export function textOfKey(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1')
}

/** The first key after all that begin with a prefix of text. */
export function successor(prefix: Uint8Array): Uint8Array {
  const next = Uint8Array.from(prefix)
  next[next.length - 1]!++
  return next
}

/** Compares `one`, or a part of it, with `other`. For short keys, `Buffer.compare` takes several times as long. */
export function compareKeys(one: Uint8Array, other: Uint8Array, from = 0, to = one.length): number {
  const length = Math.min(to - from, other.length)
  for (let at = 0; at < length; at++) {
    const difference = one[from + at]! - other[at]!
    if (difference !== 0) return difference
  }
  return to - from - other.length
}
