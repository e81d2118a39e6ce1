/**
 * The entries of the `times` sublevel, which indexes the events that are out of order: those whose time is not in the
 * millisecond of their id. The log, each topic, each type and each tag have a list of such events, sorted by time.
 *
 *     'c' id                       a note: those events of one commit; see time-notes.ts
 *     's' id, generation           a section, which replaces many notes, or several sections
 *     'p' id, generation, number   the directory of a section (number 0), and its pages
 *     't' topic                    the id of the topic's last such event, while the topic has that
 *     'h' topic ':' number         totals; see time-totals.ts
 *
 * A key for each event in each of its lists would cost several times as much as its append. So a commit writes one
 * note, which stays in memory, and a background job sorts the notes into sections (`time-merges.ts`). A trim or a
 * redaction changes neither. Readers skip the entries of removed events, until the job writes their section again.
 *
 * `id` is the last id of the commit, or of the section's last commit. All numbers in keys have 8 bytes, big-endian.
 */
import { RecordReader, RecordWriter } from '../../contract/format/record.js'
import { type Keyspace, appendId, trailingId } from '../store/keyspace.js'
import type { StoreOperation } from '../store/store.js'
import type { DatedEvent } from './listed-event.js'

/** No two sections of a log get the same name. */
export interface SectionName {
  readonly lastId: bigint
  /** 0 for a section that was made of notes, and otherwise one more than the highest of its sources. */
  readonly generation: number
}

/** A section has the entries of the commits after the section before it, up to `lastId`. */
export interface Section extends SectionName {
  readonly entries: number
  readonly events: number
  /** About how many of these events were removed. */
  readonly removed: number
  readonly firstMs: number
  readonly lastMs: number
}

export function kindOf(times: Keyspace, key: Uint8Array): string {
  return String.fromCharCode(key[times.prefix.length] ?? 0)
}

export function noteKey(times: Keyspace, commitId: bigint): Uint8Array {
  return appendId(times.key('c'), commitId)
}

/** The events of each topic must be in the order of their ids. */
export function lastIdOperations(times: Keyspace, events: readonly DatedEvent[]): StoreOperation[] {
  const lastIds = new Map<string, bigint>()
  for (const { topic, id } of events) lastIds.set(topic, id)
  return Array.from(lastIds, ([topic, id]) => {
    return { type: 'put', key: lastIdKey(times, topic), value: new RecordWriter().id(id).seal() }
  })
}

export function lastIdKey(times: Keyspace, topic: string): Uint8Array {
  return times.key(`t${topic}`)
}

export function topicOfLastIdKey(times: Keyspace, key: Uint8Array): string {
  return times.text(key).slice(1)
}

/** Throws RecordError if the bytes are damaged. */
export function decodeLastId(value: Uint8Array): bigint {
  return new RecordReader(value).id()
}

export function sectionKey(times: Keyspace, name: SectionName): Uint8Array {
  return withName(times.key('s'), name)
}

export function pageKey(times: Keyspace, name: SectionName, number: number): Uint8Array {
  return appendId(withName(times.key('p'), name), BigInt(number))
}

function withName(prefix: Uint8Array, { lastId, generation }: SectionName): Uint8Array {
  return appendId(appendId(prefix, lastId), BigInt(generation))
}

/** The section that the key of a section or of a page names. */
export function sectionNameOf(times: Keyspace, key: Uint8Array): SectionName {
  const at = times.prefix.length + 1
  const [lastId, generation] = [key.subarray(at, at + 8), key.subarray(at + 8, at + 16)]
  return { lastId: trailingId(lastId), generation: Number(trailingId(generation)) }
}

export function isSameSection(one: SectionName, other: SectionName): boolean {
  return one.lastId === other.lastId && one.generation === other.generation
}

export function sectionOperation(times: Keyspace, section: Section): StoreOperation {
  const { entries, events, removed, firstMs, lastMs } = section
  const writer = new RecordWriter()
  for (const number of [entries, events, removed, storedMs(firstMs), storedMs(lastMs)])
    writer.number(number)
  return { type: 'put', key: sectionKey(times, section), value: writer.seal() }
}

/** Throws RecordError if the bytes are damaged. */
export function decodeSection({ lastId, generation }: SectionName, value: Uint8Array): Section {
  const reader = new RecordReader(value)
  const [entries, events, removed] = [reader.number(), reader.number(), reader.number()]
  const [firstMs, lastMs] = [readMs(reader), readMs(reader)]
  return { lastId, generation, entries, events, removed, firstMs, lastMs }
}

/** The numbers of a record have no sign, so a millisecond before 1970 is stored as its two's complement in 48 bits. */
export function storedMs(ms: number): number {
  return ms < 0 ? ms + 2 ** 48 : ms
}

export function readMs(reader: RecordReader): number {
  const stored = reader.number()
  return stored < 2 ** 47 ? stored : stored - 2 ** 48
}

/** Maps 0, -1, 1, -2 to 0, 1, 2, 3, so that a small difference takes few bytes. */
export const unsigned = (number: number): number => (number < 0 ? -2 * number - 1 : 2 * number)
export const signed = (number: number): number =>
  number % 2 === 1 ? -(number + 1) / 2 : number / 2
