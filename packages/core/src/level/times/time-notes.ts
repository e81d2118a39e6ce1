/**
 * A note is the stored record with those events of one commit whose times are out of order. For each, it has the hashes
 * of the index lists that the event is on: those of the log, its topic, its type and its tags.
 *
 * A note has two forms, and each release reads the plain one. The compact one begins with a 0, and stores only how each
 * event differs from the one before.
 */
import { RecordReader, RecordWriter } from '../../contract/format/record.js'
import type { Keyspace } from '../store/keyspace.js'
import type { StoreOperation } from '../store/store.js'
import type { ListedEvent } from './listed-event.js'
import { lastIdOperations, noteKey, readMs, signed, storedMs, unsigned } from './time-records.js'

/** The flags of an event. Above them is the number of its first lists that are those of the event before. */
const [hasSameTopic, hasNextId, flagValues] = [1, 2, 4]

/** What the first event is compared with. */
const nothing: ListedEvent = { topic: '', id: 0n, ms: 0, bytes: 0, lists: new Uint32Array(0) }

/** The note of a commit, and the last ids of its topics. */
export function noteOperations(
  times: Keyspace,
  commitId: bigint,
  events: readonly ListedEvent[],
  isCompact: boolean,
): StoreOperation[] {
  const value = (isCompact ? compactNote(events) : plainNote(events)).seal()
  const operations = lastIdOperations(times, events)
  operations.push({ type: 'put', key: noteKey(times, commitId), value })
  return operations
}

/** Throws RecordError if the bytes are damaged. */
export function decodeNote(value: Uint8Array): ListedEvent[] {
  const reader = new RecordReader(value)
  const count = reader.number()
  return count === 0 ? readCompact(reader) : readPlain(reader, count)
}

function plainNote(events: readonly ListedEvent[]): RecordWriter {
  const writer = new RecordWriter(48 * events.length).number(events.length)
  let before = ''
  for (const { topic, id, ms, bytes, lists } of events) {
    // An empty text repeats the topic of the event before.
    writer.text(topic === before ? '' : topic)
    writer.id(id).number(storedMs(ms)).number(bytes).words(lists)
    before = topic
  }
  return writer
}

function readPlain(reader: RecordReader, count: number): ListedEvent[] {
  const events: ListedEvent[] = []
  for (let topic = ''; events.length < count;) {
    topic = reader.text() || topic
    const [id, ms, bytes] = [reader.id(), readMs(reader), reader.number()]
    events.push({ topic, id, ms, bytes, lists: reader.words() })
  }
  return events
}

function compactNote(events: readonly ListedEvent[]): RecordWriter {
  const writer = new RecordWriter(48 + 12 * events.length).number(0)
  let before = nothing
  for (const event of events) {
    const { topic, id, ms, bytes, lists } = event
    let same = 0
    while (same < lists.length && lists[same] === before.lists[same]) same++
    const flags =
      (topic === before.topic ? hasSameTopic : 0) | (id === before.id + 1n ? hasNextId : 0)
    writer.number(flagValues * same + flags)
    if ((flags & hasSameTopic) === 0) writer.text(topic)
    if ((flags & hasNextId) === 0) writer.id(id)
    writer
      .number(unsigned(ms - before.ms))
      .number(bytes)
      .number(lists.length - same)
    for (let at = same; at < lists.length; at++) writer.word(lists[at]!)
    before = event
  }
  return writer
}

function readCompact(reader: RecordReader): ListedEvent[] {
  const events: ListedEvent[] = []
  for (let before = nothing; !reader.ended;) {
    const flags = reader.number()
    const topic = flags & hasSameTopic ? before.topic : reader.text()
    const id = flags & hasNextId ? before.id + 1n : reader.id()
    const ms = before.ms + signed(reader.number())
    const bytes = reader.number()
    const same = Math.floor(flags / flagValues)
    const lists = new Uint32Array(same + reader.number())
    for (let at = 0; at < lists.length; at++)
      lists[at] = at < same ? before.lists[at]! : reader.word()
    events.push((before = { topic, id, ms, bytes, lists }))
  }
  return events
}
