/**
 * The meta entries of packs. A pack is a compressed second copy of the blocks of consecutive commits, for fast reads of
 * the whole log. Its span is the range of their ids, and the spans of packs do not overlap.
 *
 *     'pack:' last id, first id     the compressed pack
 *     'repack:' last id, first id   its pack was deleted, and the log has yet to make another
 *     'packed'                      the id up to which the log has looked for blocks to pack
 */
import type { Block } from '../../contract/format/block.js'
import { uint64BigEndian } from '../../contract/format/fixed-integers.js'
import { type IdSpan, decodePack } from '../format/pack.js'
import { RecordError, RecordReader, RecordWriter, idBytes } from '../../contract/format/record.js'
import { type KeyRange, appendId, trailingId, within } from './keyspace.js'
import type { Store, StoreOperation } from './store.js'
import { decoded } from './stored-entry.js'

type Kind = 'pack:' | 'repack:'

const checksumBytes = 4

/** An iterator costs about as much as to read this many keys. */
const packsAheadMax = 128

export function isPackEntry(name: string): boolean {
  return name === 'packed' || name.startsWith('pack:') || name.startsWith('repack:')
}

export function spanKey(store: Store, kind: Kind, { firstId, lastId }: IdSpan): Uint8Array {
  return appendId(appendId(store.keyspaces.meta.key(kind), lastId), firstId)
}

export function spanOfKey(key: Uint8Array): IdSpan {
  return { firstId: trailingId(key), lastId: uint64BigEndian(key, key.length - 2 * idBytes) }
}

/** The keys of the spans that end at or after an id. */
export function keysFrom(store: Store, kind: Kind, id: bigint): KeyRange {
  const prefix = store.keyspaces.meta.key(kind)
  return { ...within(prefix), gte: appendId(prefix, id) }
}

/** The first spans that end at or after an id. */
export async function spansFrom(
  store: Store,
  kind: Kind,
  id: bigint,
  limit: number,
): Promise<IdSpan[]> {
  const spans: IdSpan[] = []
  for await (const [key] of store.scan(keysFrom(store, kind, id), { keysOnly: true, limit }))
    spans.push(spanOfKey(key))
  return spans
}

/**
 * Yields each pack once that overlaps one of the spans, whose first ids ascend. In a log with many topics, other packs lie
 * between any two blocks of a topic. So this reads ahead, instead of searching for each span.
 */
export async function* packsWith(store: Store, spans: readonly IdSpan[]): AsyncGenerator<IdSpan> {
  const limit = Math.min(spans.length, packsAheadMax)
  let id = 0n
  let ahead: IdSpan[] = []
  for (const { firstId, lastId } of spans) {
    if (id < firstId) id = firstId
    while (id <= lastId) {
      while (ahead[0] !== undefined && ahead[0].lastId < id) ahead.shift()
      if (ahead.length === 0) ahead = await spansFrom(store, 'pack:', id, limit)
      const [pack] = ahead
      if (pack === undefined) return
      if (pack.firstId > lastId) break
      yield pack
      id = pack.lastId + 1n
    }
  }
}

/** Like every meta entry, the value ends with a checksum. */
export async function packValue(store: Store, pack: Uint8Array): Promise<Uint8Array> {
  return new RecordWriter().raw(await store.root.compress!(pack)).seal()
}

/** Resolves with the blocks in the value of a pack, or with why it cannot be read. */
export async function blocksOfPack(
  store: Store,
  span: IdSpan,
  value: Uint8Array,
): Promise<Block[] | Error> {
  const content = await contentOfPack(store, value)
  return content instanceof Error ? content : decoded(() => decodePack(span, content))
}

/** Like `blocksOfPack`, but leaves the content to `decodePack`. */
export async function contentOfPack(store: Store, value: Uint8Array): Promise<Uint8Array | Error> {
  const compressed = decoded(() => new RecordReader(value).raw(value.length - checksumBytes))
  if (compressed instanceof Error) return compressed
  return (await store.root.uncompress?.(compressed)) ?? new RecordError('it cannot be decompressed')
}

/** A damaged entry only makes the log look at its blocks again. */
export async function packedThroughId(store: Store): Promise<bigint> {
  const value = await store.get(store.keyspaces.meta.key('packed'))
  const id = value && decoded(() => new RecordReader(value).id())
  return typeof id === 'bigint' ? id : 0n
}

export function packedThroughOperation(store: Store, id: bigint): StoreOperation {
  return {
    type: 'put',
    key: store.keyspaces.meta.key('packed'),
    value: new RecordWriter().id(id).seal(),
  }
}
