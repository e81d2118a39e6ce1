/**
 * The entries `history:` of the `meta` sublevel: one for each span, in the order of their numbers. The history of a log
 * is a series of spans, and a span records what one opening of the log has changed.
 */
import { RecordReader, RecordWriter } from '../../contract/format/record.js'
import { type Span, readSpan, spanNameBytes, writeSpan } from '../../contract/format/span-record.js'
import { historySpansMax } from '../../contract/limits.js'
import { type KeyRange, type Keyspaces, within } from '../store/keyspace.js'
import type { StoreOperation } from '../store/store.js'
import type { StoreEntry } from '../store/store-scan.js'
import { decoded } from '../store/stored-entry.js'

type Keys = { readonly keyspaces: Keyspaces }

declare const crypto: { getRandomValues(bytes: Uint8Array): Uint8Array }

const keyStart = 'history:'
const numberDigits = 15

/** Follows the span in its entry. Release 0.14 ignores it, and writes none. */
const releaseMark = 15

/** A span without changes. */
export function newSpan(number: number, afterId: bigint): Span {
  const name = crypto.getRandomValues(new Uint8Array(spanNameBytes)).toHex()
  return { number, name, afterId, firstId: 0n, changes: 0, edits: 0, loss: undefined }
}

/** True for the name of such a meta entry. */
export function isSpanEntry(name: string): boolean {
  return name.startsWith(keyStart)
}

export function spanKey({ keyspaces }: Keys, number: number): Uint8Array {
  return keyspaces.meta.key(keyStart + String(number).padStart(numberDigits, '0'))
}

export function spansRange({ keyspaces }: Keys): Required<Pick<KeyRange, 'gte' | 'lt'>> {
  return within(keyspaces.meta.key(keyStart))
}

export function numberOfKey({ keyspaces }: Keys, key: Uint8Array): number {
  let number = 0
  for (let at = keyspaces.meta.prefix.length + keyStart.length; at < key.length; at++)
    number = 10 * number + (key[at]! & 0xf)
  return number
}

/** Undefined if the entry is damaged. That costs the log only an answer about its history. */
export function spanOfEntry(store: Keys, [key, value]: StoreEntry): Span | undefined {
  const span = decoded(() => readSpan(new RecordReader(value), numberOfKey(store, key)))
  return span instanceof Error ? undefined : span
}

/** The name of the span, if release 0.14 or an earlier one has written this entry. */
export function unmarkedSpanName(value: Uint8Array): string | undefined {
  const name = decoded(() => {
    const reader = new RecordReader(value)
    const span = readSpan(reader, 0)
    return reader.ended ? span.name : undefined
  })
  return name instanceof Error ? undefined : name
}

export function putSpan(
  store: Keys,
  span: Span,
  key: Uint8Array = spanKey(store, span.number),
): StoreOperation {
  const value = writeSpan(new RecordWriter(), span).number(releaseMark).seal()
  return { type: 'put', key, value }
}

/** Stores a span, and drops the one that is now too old. */
export function addSpan(store: Keys, span: Span): StoreOperation[] {
  const put = putSpan(store, span)
  const dropped = span.number - historySpansMax
  return dropped > 0 ? [{ type: 'del', key: spanKey(store, dropped) }, put] : [put]
}
