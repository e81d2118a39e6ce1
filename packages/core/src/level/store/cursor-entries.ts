/**
 * The entries of a cursor: its record in `cursors`, and its deltas in `meta` if it has long lists
 * (`format/cursor-deltas.ts`). One batch changes them together.
 *
 * The lists have a *row* for each range of events with a retry or an ack. The first delta has all rows, and each
 * further one what a commit has changed. The *head* is the rest of the record, with the count and hash of its deltas.
 */
import { contentHash } from '../../contract/format/content-hash.js'
import { encodeDelta, headOf, unsettledRows, withDeltas } from '../format/cursor-deltas.js'
import { decodeCursor, encodeCursor } from '../../contract/format/cursor-entry.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import { RecordError } from '../../contract/format/record.js'
import { deltaBytesPerRowMax, deltaEntryBytes, deltasMax } from './tuning.js'
import { type KeyRange, type Keyspaces, compareBytes, within } from './keyspace.js'
import type { Store, StoreOperation } from './store.js'
import { decoded, reading } from './stored-entry.js'

const deltaPrefix = 'delta:'

/** Stands before the number of a delta. No name has a control character. */
const nameEnd = '\u0000'

/** The deltas that the store has of a cursor. */
export interface StoredDeltas {
  /** The record that they add up to. */
  readonly record: CursorRecord
  readonly count: number
  readonly hash: number
  /** Their size, plus `deltaEntryBytes` for each. */
  readonly bytes: number
}

export interface StoredCursor {
  readonly record: CursorRecord
  readonly deltas: StoredDeltas | undefined
}

export interface CursorReads {
  readonly keyspaces: Keyspaces
  get(key: Uint8Array): Promise<Uint8Array | undefined>
  getMany(keys: Uint8Array[]): Promise<(Uint8Array | undefined)[]>
}

/**
 * Reads the whole record of an entry in `cursors`, or tells why it is damaged. If a commit has replaced the deltas
 * meanwhile, the result is the cursor's later state, which is undefined after a deletion.
 */
export async function loadCursor(
  reads: CursorReads,
  key: Uint8Array,
  value: Uint8Array,
): Promise<StoredCursor | RecordError | undefined> {
  const { keyspaces } = reads
  const head = decoded(() => decodeCursor(keyspaces.cursors.names(key).topic, value))
  if (head instanceof Error) return head
  if (head.deltas === undefined) return { record: head, deltas: undefined }
  const { count, hash } = head.deltas
  const found = await reads.getMany(deltaKeys(keyspaces, key, 0, count))
  const values = found.filter((delta) => delta !== undefined)
  if (values.length === count && hashOf(values) === hash) {
    const record = decoded(() => withDeltas(head, values))
    if (record instanceof Error) return record
    const bytes = values.reduce((sum, { length }) => sum + length + deltaEntryBytes, 0)
    return { record, deltas: { record, count, hash, bytes } }
  }
  const later = await reads.get(key)
  if (later === undefined) return undefined
  if (compareBytes(later, value) !== 0) return loadCursor(reads, key, later)
  return new RecordError('one of its deltas is missing or damaged')
}

/** Like `loadCursor`, but rejects with GOETHE_CORRUPT. */
export async function readCursor(
  store: Store,
  key: Uint8Array,
  value: Uint8Array,
): Promise<StoredCursor | undefined> {
  const cursor = await loadCursor(store, key, value)
  if (!(cursor instanceof Error)) return cursor
  return reading('cursors', key, store.keyspaces.cursors.names(key).topic, () => {
    throw cursor
  })
}

/** Stores a record as one more delta. If the deltas have outgrown their rows, one with all rows replaces them. */
export function putDelta(
  keyspaces: Keyspaces,
  key: Uint8Array,
  record: CursorRecord,
  stored: StoredDeltas | undefined,
): { operations: StoreOperation[]; deltas: StoredDeltas } {
  const rows = unsettledRows(record) + record.acknowledged.length
  const hasRoom =
    stored !== undefined && stored.count < deltasMax && stored.bytes < rows * deltaBytesPerRowMax
  const kept = hasRoom ? stored : undefined
  const value = encodeDelta(kept?.record, record)
  const count = (kept?.count ?? 0) + 1
  const hash = contentHash(value, kept?.hash)
  const head = encodeCursor(keyspaces.cursors.names(key).topic, headOf(record, count, hash))
  return {
    operations: [
      { type: 'put', key, value: head },
      { type: 'put', key: deltaKeys(keyspaces, key, count - 1, count)[0], value },
      ...deleteDeltas(keyspaces, key, stored, count),
    ],
    deltas: { record, count, hash, bytes: (kept?.bytes ?? 0) + value.length + deltaEntryBytes },
  }
}

/** Deletes the deltas of a cursor, except the first `keptCount`. */
export function deleteDeltas(
  keyspaces: Keyspaces,
  key: Uint8Array,
  stored: StoredDeltas | undefined,
  keptCount = 0,
): StoreOperation[] {
  if (stored === undefined) return []
  const keys = deltaKeys(keyspaces, key, keptCount, stored.count)
  return keys.map((deltaKey) => ({ type: 'del', key: deltaKey }))
}

/** The same without the cursor's record, which may be damaged. */
export async function deleteFoundDeltas(store: Store, key: Uint8Array): Promise<StoreOperation[]> {
  const { meta } = store.keyspaces
  const operations: StoreOperation[] = []
  const range = within(meta.key(startOfDeltas(store.keyspaces, key)))
  for await (const [found] of store.scan(range, { keysOnly: true }))
    operations.push({ type: 'del', key: found })
  return operations
}

/** The common start of the deltas of all cursors of one topic. */
export function deltasPrefix({ meta }: Keyspaces, topic: string): Uint8Array {
  return meta.key(`${deltaPrefix}${topic}:`)
}

export function allDeltas({ meta }: Keyspaces): KeyRange {
  return meta.rangeOf(deltaPrefix)
}

/** Takes the name of an entry in `meta`. */
export function isDeltaEntry(name: string): boolean {
  return name.startsWith(deltaPrefix)
}

/** The key of the cursor to which a delta belongs. */
export function cursorOfDelta({ cursors, meta }: Keyspaces, deltaKey: Uint8Array): Uint8Array {
  const name = meta.text(deltaKey)
  return cursors.key(name.slice(deltaPrefix.length, name.lastIndexOf(nameEnd)))
}

function startOfDeltas({ cursors }: Keyspaces, key: Uint8Array): string {
  return deltaPrefix + cursors.text(key) + nameEnd
}

function deltaKeys(keyspaces: Keyspaces, key: Uint8Array, from: number, end: number): Uint8Array[] {
  const start = startOfDeltas(keyspaces, key)
  return Array.from({ length: end - from }, (_, at) =>
    keyspaces.meta.key(start + String(from + at).padStart(4, '0')),
  )
}

function hashOf(deltas: readonly Uint8Array[]): number | undefined {
  return deltas.reduce<number | undefined>((hash, delta) => contentHash(delta, hash), undefined)
}
