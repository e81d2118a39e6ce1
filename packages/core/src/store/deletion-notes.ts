/**
 * A topic's record tells a reader that it has missed trimmed events. When the record is deleted, a note takes
 * its place. Notes are in the order of the deletions, so a reader that keeps up looks at few of them.
 */
import { isOwnTopic } from '../format/own-records.js'
import { RecordReader, RecordWriter } from '../format/record.js'
import { deletionNoteMs, expiredNotesPerDeletion } from '../limits.js'
import { bytesOfText, textOfBytes } from '../text/utf8.js'
import { compareBytes, within } from './keyspace.js'
import type { Store, StoreOperation } from './store.js'
import { decoded } from './stored-entry.js'

/** Notes a deletion, and drops some old notes. `atId` is the last id of the log. */
export async function noteDeletion(
  store: Store,
  { topic, lastId }: { readonly topic: string; readonly lastId: bigint },
  atId: bigint,
): Promise<StoreOperation[]> {
  // Of two deletions at once, the second finds no events. Its note would replace the true one.
  if (lastId === 0n || isOwnTopic(topic)) return []
  const value = new RecordWriter().id(lastId).seal()
  const operations: StoreOperation[] = [{ type: 'put', key: noteKey(store, atId, topic), value }]
  const expiredId = atId - BigInt(deletionNoteMs) * 1_000_000n
  if (expiredId <= 0n) return operations
  const expired = { gte: noteKey(store, 0n), lt: noteKey(store, expiredId) }
  for await (const [key] of store.scan(expired, { keysOnly: true })) {
    if (operations.push({ type: 'del', key }) > expiredNotesPerDeletion) break
  }
  return operations
}

/** A page of the topics that were deleted with an event after this id. */
export async function deletedTopics(
  store: Store,
  id: bigint,
  prefix: string,
  after: string | undefined,
  limit: number,
): Promise<string[]> {
  const gte = noteKey(store, id)
  const { lt } = within(store.keyspaces.meta.key('deleted:'))
  let names = new Set<string>()
  const page = (): string[] => [...names].toSorted(compareNames).slice(0, limit)
  for await (const [key, value] of store.scan({ gte, lt })) {
    const topic = textOfBytes(key, gte.length, key.length)
    if (!topic.startsWith(prefix) || compareNames(topic, after ?? '') <= 0) continue
    const lastId = decoded(() => new RecordReader(value).id())
    // A damaged note may be about any event before the deletion.
    if (lastId instanceof Error || lastId > id) names.add(topic)
    if (names.size === 2 * limit) names = new Set(page())
  }
  return page()
}

function noteKey({ keyspaces }: Store, atId: bigint, topic = ''): Uint8Array {
  return keyspaces.meta.key(`deleted:${String(atId).padStart(20, '0')}:${topic}`)
}

function compareNames(one: string, other: string): number {
  return compareBytes(bytesOfText(one), bytesOfText(other))
}
