/**
 * A topic's record tells a reader that it has missed trimmed events. When the record is deleted, a note takes
 * its place. Notes are in the order of the deletions, so a reader that keeps up looks at few of them.
 */
import { isOwnTopic } from '../../contract/format/own-records.js'
import { RecordReader, RecordWriter } from '../../contract/format/record.js'
import { deletionNoteMs } from '../../contract/limits.js'
import { expiredNotesPerDeletion } from './tuning.js'
import { bytesOfText } from '../../contract/text/utf8.js'
import { type KeyRange, compareBytes, within } from './keyspace.js'
import type { Store, StoreOperation } from './store.js'
import type { StoreEntry } from './store-scan.js'
import { decoded } from './stored-entry.js'
import type { Deletion } from '../../contract/backup/export-writer.js'

const keyStart = 'deleted:'
const idDigits = 20

/** Notes deletions, and drops some old notes. `atId` is the last id of the log. */
export async function noteDeletions(
  store: Store,
  deleted: readonly { readonly topic: string; readonly lastId: bigint }[],
  atId: bigint,
): Promise<StoreOperation[]> {
  const operations = deleted
    // The second of two concurrent deletions finds no events. Its note would replace the true one.
    .filter(({ topic, lastId }) => lastId > 0n && !isOwnTopic(topic))
    .map(({ topic, lastId }) => noteOf(store, { topic, lastId, atId }))
  const limit = operations.length * expiredNotesPerDeletion
  const expiredId = atId - BigInt(deletionNoteMs) * 1_000_000n
  if (limit === 0 || expiredId <= 0n) return operations
  const expired = { gte: noteKey(store, 0n), lt: noteKey(store, expiredId) }
  for await (const [key] of store.scan(expired, { keysOnly: true, limit }))
    operations.push({ type: 'del', key })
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
  let names = new Set<string>()
  const page = (): string[] => [...names].toSorted(compareNames).slice(0, limit)
  for await (const note of store.scan(deletionNotesFrom(store, id))) {
    const { topic, lastId } = deletionOf(store, note)
    if (lastId > id && topic.startsWith(prefix) && compareNames(topic, after ?? '') > 0)
      names.add(topic)
    if (names.size === 2 * limit) names = new Set(page())
  }
  return page()
}

/** Whether the topic was deleted when the log had this id or a later one. */
export async function wasDeletedSince(store: Store, topic: string, id: bigint): Promise<boolean> {
  for await (const note of store.scan(deletionNotesFrom(store, id))) {
    if (deletionOf(store, note).topic === topic) return true
  }
  return false
}

/** The notes since the log has had this last id. */
export function deletionNotesFrom(store: Store, atId: bigint): KeyRange {
  return { gte: noteKey(store, atId), lt: within(store.keyspaces.meta.key(keyStart)).lt }
}

export function noteOf(store: Store, { topic, lastId, atId }: Deletion): StoreOperation {
  const value = new RecordWriter().id(lastId).seal()
  return { type: 'put', key: noteKey(store, atId, topic), value }
}

export function deletionOf({ keyspaces }: Store, [key, value]: StoreEntry): Deletion {
  const name = keyspaces.meta.text(key).slice(keyStart.length)
  const digits = name.slice(0, idDigits)
  const atId = /^\d+$/.test(digits) ? BigInt(digits) : 0n
  const lastId = decoded(() => new RecordReader(value).id())
  // A damaged note may be about any event before the deletion.
  return { topic: name.slice(idDigits + 1), lastId: lastId instanceof Error ? atId : lastId, atId }
}

function noteKey({ keyspaces }: Store, atId: bigint, topic = ''): Uint8Array {
  return keyspaces.meta.key(`${keyStart}${String(atId).padStart(idDigits, '0')}:${topic}`)
}

function compareNames(one: string, other: string): number {
  return compareBytes(bytesOfText(one), bytesOfText(other))
}
