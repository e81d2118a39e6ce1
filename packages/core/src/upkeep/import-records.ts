/**
 * Makes the records of a log equal to those of an export: topics, consumers' cursors, producers, waiting events.
 * An export has all records, so the import removes all others from the log. It never restores
 * trimmed events or deleted topics: an export that still has them is older than the log.
 */
import type { Retention } from '../api/topic-api.js'
import { decodeCursor, needsLogCursors } from '../format/cursor-entry.js'
import { GoetheError } from '../errors.js'
import type { ImportBatch } from './import-batch.js'
import { WaitingImport } from './import-waiting.js'
import { type Keyspace, compareBytes } from '../store/keyspace.js'
import { ProducerResults } from '../format/producers.js'
import type { Store } from '../store/store.js'
import { StoredBeside } from './stored-beside.js'
import { reading } from '../store/stored-entry.js'
import { type TopicRecord, decodeTopicRecord, encodeTopicRecord } from '../format/topic-record.js'
import type { TopicStates } from '../state/topic-state.js'
import { deleteTopic, trimThrough } from './trim.js'
import type { TrimContext } from './trim-context.js'
import { isReportKey, reportsSpan } from '../store/projection-keys.js'

export interface RecordsContext {
  store: Store
  states: TopicStates
  /** The parts of the log that trimming and deleting topics use. */
  trim: TrimContext
  /** Called for each changed topic, with its retention. */
  onTopic(topic: string, retention: Retention | null): void
}

/** The last id of the log before the import, and that of the exported log. */
interface ImportRange {
  logLastId: bigint
  exportLastId: bigint
}

export class RecordsImport {
  readonly #context: RecordsContext
  readonly #batch: ImportBatch
  readonly #range: ImportRange
  readonly #topics: StoredBeside
  readonly #cursors: StoredBeside
  readonly #producers: StoredBeside
  /** Topics of the export that were deleted from the log. */
  readonly #deleted = new Set<string>()
  /** Payload bytes of topics so far; the log's own state does not have them during the import. */
  readonly topicBytes = new Map<string, number>()
  readonly waiting: WaitingImport

  constructor(context: RecordsContext, batch: ImportBatch, range: ImportRange) {
    this.#context = context
    this.#batch = batch
    this.#range = range
    const { topics, cursors, producers } = context.store.keyspaces
    this.#topics = this.#storedIn(topics)
    this.#cursors = this.#storedIn(cursors)
    this.#producers = this.#storedIn(producers)
    this.waiting = new WaitingImport(context.trim, batch)
  }

  async topic(topic: string, bytes: Uint8Array): Promise<void> {
    const { store, states, trim, onTopic } = this.#context
    const key = store.keyspaces.topics.key(topic)
    const record = reading('topics', key, topic, () => decodeTopicRecord(bytes))
    const stored = await this.#topics.passTo(key, this.#deleteTopic)
    if (stored !== undefined && compareBytes(stored, bytes) === 0) return
    const known = stored && reading('topics', key, topic, () => decodeTopicRecord(stored))
    if (known?.createdId !== record.createdId) {
      if (this.#isDeleted(topic, record)) return
      if (known !== undefined) await deleteTopic(trim, topic)
    } else if (record.trimmed.id > known.trimmed.id) {
      await trimThrough(trim, topic, record.trimmed.id)
    }
    onTopic(topic, record.retention)
    const state = known?.createdId === record.createdId ? await states.load(topic) : undefined
    // The blocks of the two logs may differ, and with them the sizes of what was trimmed.
    const bytesBefore = state?.bytes ?? record.trimmed.bytes
    const hasTrimmed = state !== undefined && state.trimmed.id >= record.trimmed.id
    const trimmed = hasTrimmed ? state.trimmed : { ...record.trimmed, bytes: bytesBefore }
    this.topicBytes.set(topic, hasTrimmed ? state.bytes : bytesBefore)
    const value = encodeTopicRecord({ ...record, trimmed })
    this.#batch.add({ type: 'put', key, value }, key.length + value.length)
  }

  /** Removes the topics that the export lacks. Call it after the export's last topic. */
  async endTopics(): Promise<void> {
    await this.#topics.finish(this.#deleteTopic)
  }

  async cursor(topic: string, consumer: string, bytes: Uint8Array): Promise<void> {
    const key = this.#context.store.keyspaces.cursors.nameKey(topic, consumer)
    const record = reading('cursors', key, topic, () => decodeCursor(topic, bytes))
    if (needsLogCursors(topic, record)) this.#batch.need('attributes')
    await this.#put(this.#cursors, topic, key, bytes)
  }

  async producer(topic: string, producerId: string, bytes: Uint8Array): Promise<void> {
    const key = this.#context.store.keyspaces.producers.nameKey(topic, producerId)
    reading('producers', key, topic, () => new ProducerResults(bytes).all())
    await this.#put(this.#producers, topic, key, bytes)
  }

  /** Removes all records that the export lacks. Call it after the export's last record. */
  async end(): Promise<void> {
    await this.endTopics()
    await this.#cursors.finish(this.#remove)
    await this.#producers.finish(this.#remove)
    await this.waiting.end()
  }

  async close(): Promise<void> {
    for (const stored of [this.#topics, this.#cursors, this.#producers, this.waiting])
      await stored.close()
  }

  async #put(
    stored: StoredBeside,
    topic: string,
    key: Uint8Array,
    bytes: Uint8Array,
  ): Promise<void> {
    if (this.#deleted.has(topic)) return
    const value = await stored.passTo(key, this.#remove)
    if (value !== undefined && compareBytes(value, bytes) === 0) return
    this.#batch.add({ type: 'put', key, value: bytes.slice() }, key.length + bytes.length)
    if (value !== undefined) this.#eraseReport(key)
  }

  /** The exported log may have erased the error message in a report that this log had. */
  #eraseReport(key: Uint8Array): void {
    const { store, trim } = this.#context
    if (!isReportKey(store, key)) return
    for (const operation of trim.erasures.oblige([reportsSpan])) this.#batch.add(operation, 0)
  }

  /**
   * Whether the log had this same topic and deleted it. Its older events no longer exist then, so
   * an export that adds newer ones cannot be imported.
   */
  #isDeleted(topic: string, { createdId }: TopicRecord): boolean {
    const { logLastId, exportLastId } = this.#range
    if (createdId > logLastId) return false
    if (exportLastId > logLastId) {
      throw new GoetheError(
        'GOETHE_NOT_EMPTY',
        `Topic '${topic}' was deleted in this log, but not in the exported log; import all ` +
          'exports into a new log',
        { details: { topic } },
      )
    }
    this.#deleted.add(topic)
    return true
  }

  #storedIn(keyspace: Keyspace): StoredBeside {
    return new StoredBeside(() => this.#context.store.scan(keyspace.range()))
  }

  readonly #deleteTopic = async (key: Uint8Array): Promise<void> => {
    const { store, trim, onTopic } = this.#context
    const topic = store.keyspaces.topics.text(key)
    await deleteTopic(trim, topic)
    onTopic(topic, null)
  }

  readonly #remove = (key: Uint8Array): void => {
    this.#batch.add({ type: 'del', key }, key.length)
    this.#eraseReport(key)
  }
}
