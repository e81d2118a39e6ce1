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
