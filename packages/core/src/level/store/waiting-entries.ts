/**
 * The entries of the `meta` sublevel for scheduled events. Each event has both:
 *
 *     'waiting:' topic ':' key                 its record
 *     'due:' time order ':' topic ':' key      the size of that record
 *
 * Time and order are decimal digits of a fixed width, so the second kind is in the order of appending. The text
 * after 'due:' is the event's position.
 */
import type { CheckedSelector } from '../../contract/arguments/position.js'
import {
  nameOfPosition,
  positionOf,
  timeOfPosition,
  waitingName,
} from '../../contract/arguments/waiting-position.js'
import { BytePool } from '../../contract/format/byte-pool.js'
import { RecordReader } from '../../contract/format/record.js'
import { decodeWaiting, encodeSize } from '../../contract/format/waiting-record.js'
import { putText } from '../../contract/text/utf8.js'
import { type KeyRange, type Keyspaces, within } from './keyspace.js'
import type { Store, StoreOperation } from './store.js'
import type { StoreEntry } from './store-scan.js'
import { decoded } from './stored-entry.js'

type Keys = { readonly keyspaces: Keyspaces }

const waitingStart = 'waiting:'
const dueStart = 'due:'

/** What the keys of both kinds begin with, after the prefix of the log. */
export const waitingPrefixes: readonly string[] = [`!meta!${waitingStart}`, `!meta!${dueStart}`]

/** An entry of the second kind. */
export interface Due {
  readonly position: string
  readonly atMs: number
  /** Topic and key; see `waitingName`. */
  readonly name: string
  readonly recordBytes: number
}

/** LevelDB copies what it gets, so its entries can share memory. */
export function poolFor({ root }: Store): BytePool {
  // This feature stands for LevelDB here.
  return new BytePool(root.supports.createIfMissing === true)
}

/** What the names of the scheduled events of these topics start with. */
export function nameStartOf(selector: CheckedSelector): string {
  return selector.type === 'topic' ? waitingName(selector.topic, '') : selector.prefix
}

export function waitingKey(store: Keys, name: string, pool?: BytePool): Uint8Array {
  return keyOf(store, waitingStart, name, pool)
}

export function isWaitingKey({ keyspaces }: Keys, metaKey: Uint8Array): boolean {
  return keyspaces.meta.text(metaKey).startsWith(waitingStart)
}

export function nameOfKey({ keyspaces }: Keys, key: Uint8Array): string {
  return keyspaces.meta.text(key).slice(waitingStart.length)
}

/** The records whose names start with this text. */
export function waitingRange(store: Keys, nameStart = ''): Required<Pick<KeyRange, 'gte' | 'lt'>> {
  return within(waitingKey(store, nameStart))
}

/** Undefined if the record is missing or damaged. */
export function storedPosition(name: string, record: Uint8Array | undefined): string | undefined {
  const read = record && decoded(() => decodeWaiting(record))
  return read === undefined || read instanceof Error ? undefined : positionOf(name, read)
}

export function dueKey(store: Keys, position: string, pool?: BytePool): Uint8Array {
  return keyOf(store, dueStart, position, pool)
}

/** The entries from a position on. */
export function dueRange(store: Keys, from = ''): Required<Pick<KeyRange, 'gte' | 'lt'>> {
  return { gte: dueKey(store, from), lt: within(dueKey(store, '')).lt }
}

export function readDue({ keyspaces }: Keys, [key, value]: StoreEntry): Due {
  // The size only bounds memory, so a damaged one does no harm.
  const size = decoded(() => new RecordReader(value).number())
  return dueAt(keyspaces.meta.text(key).slice(dueStart.length), size instanceof Error ? 0 : size)
}

export function dueAt(position: string, recordBytes: number): Due {
  const { atMs } = timeOfPosition(position)
  return { position, atMs, name: nameOfPosition(position), recordBytes }
}

export function putWaiting(
  store: Keys,
  name: string,
  position: string,
  record: Uint8Array,
  pool = new BytePool(false),
): StoreOperation[] {
  return [
    { type: 'put', key: waitingKey(store, name, pool), value: record },
    { type: 'put', key: dueKey(store, position, pool), value: encodeSize(pool, record.length) },
  ]
}

/** Without the position, the second entry stays until its time. It then names no record, and is dropped. */
export function deleteWaiting(
  store: Keys,
  name: string,
  position: string | undefined,
  pool?: BytePool,
): StoreOperation[] {
  const record = { type: 'del', key: waitingKey(store, name, pool) } as const
  return position === undefined
    ? [record]
    : [record, { type: 'del', key: dueKey(store, position, pool) }]
}

/** True for the name of a meta entry of either kind. */
export function isScheduleEntry(name: string): boolean {
  return name.startsWith(waitingStart) || name.startsWith(dueStart)
}

function keyOf({ keyspaces }: Keys, start: string, rest: string, pool?: BytePool): Uint8Array {
  if (pool === undefined) return keyspaces.meta.key(start + rest)
  const { prefix } = keyspaces.meta
  // A UTF-16 code unit takes at most three bytes in UTF-8.
  pool.reserve(prefix.length + start.length + 3 * rest.length)
  const { bytes, at } = pool
  bytes.set(prefix, at)
  return pool.take(putText(bytes, putText(bytes, at + prefix.length, start), rest))
}
