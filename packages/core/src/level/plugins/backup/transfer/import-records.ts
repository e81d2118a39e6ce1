/**
 * Makes the records of a log equal to those of an export: topics, consumers' cursors, producers, scheduled events.
 * An export has all records, so the import removes all others from the log. The log keeps its own copy of a damaged
 * record that the export leaves out.
 */
import { decodeCursor, featuresOfCursor } from '../../../../contract/format/cursor-entry.js'
import {
  type MarkedRange,
  type RecordType,
  isRecordMark,
  recordMark,
} from '../../../../contract/format/marked-ranges.js'
import type { ImportBatch } from './import-batch.js'
import type { TopicsPlan } from './import-topics.js'
import { WaitingImport } from './import-waiting.js'
import { allDeltas, cursorOfDelta } from '../../../store/cursor-entries.js'
import { type Keyspace, compareBytes } from '../../../store/keyspace.js'
import { ProducerResults } from '../../../../contract/format/producers.js'
import type { Store } from '../../../store/store.js'
import { StoredEntryDiff } from './stored-entry-diff.js'
import { reading } from '../../../store/stored-entry.js'
import { type TopicRecord, encodeTopicRecord } from '../../../../contract/format/topic-record.js'
import type { TopicStates } from '../../../state/topic-state.js'
import { deleteTopic } from '../../removal/trim/delete-topic.js'
import { trimThrough } from '../../removal/trim/trim.js'
import type { RemovalContext } from '../../removal/trim/trim-queue.js'
import { isReportKey, reportsSpan } from '../../../store/projection-keys.js'
import type { Retention } from '../../../../contract/api/topic-api.js'

export interface RecordsContext {
  store: Store
  states: TopicStates
  /** The parts of the log that trimming and deleting topics use. */
  trim: RemovalContext
}

export class RecordsImport {
  readonly #context: RecordsContext
  readonly #batch: ImportBatch
  readonly #plan: TopicsPlan
  readonly #leftOut: ReadonlySet<string>
  readonly #cursors: StoredEntryDiff
  readonly #producers: StoredEntryDiff
  /** The topics without events that have a retention in this log, and that the export has not named so far. */
  readonly #unmatchedRetentions: Set<string>
  /** Payload bytes of topics so far; the log's own state does not have them during the import. */
  readonly topicBytes = new Map<string, number>()
  readonly waiting: WaitingImport

  constructor(
    context: RecordsContext,
    batch: ImportBatch,
    plan: TopicsPlan,
    marked: readonly MarkedRange[],
  ) {
    this.#context = context
    this.#batch = batch
    this.#plan = plan
    this.#unmatchedRetentions = new Set(context.trim.earlyRetentions.byTopic.keys())
    this.#leftOut = new Set(marked.filter(isRecordMark).map(({ topic }) => topic))
    const { cursors, producers } = context.store.keyspaces
    this.#cursors = this.#storedIn('cursor', cursors)
    this.#producers = this.#storedIn('producer', producers)
    this.waiting = new WaitingImport(context.trim, batch, (topic, key) =>
      this.#isLeftOut('waiting', topic, key),
    )
  }

  /** Marks the import as incomplete, and carries out the plan for the topics. */
  async begin(): Promise<void> {
    const { trim } = this.#context
    const { deletions, trims, records } = this.#plan
    // The goal names this export. No older one can complete an import that has removed events.
    if (deletions.length + trims.length > 0) await this.#batch.writeGoal()
    else await this.#batch.write({ complete: false })
    for (const topic of deletions) await deleteTopic(trim, topic)
    for (const [topic, throughId] of trims) await trimThrough(trim, topic, throughId)
    for (const [topic, record] of records) await this.#topic(topic, record)
  }

  async #topic(topic: string, record: TopicRecord): Promise<void> {
    const { store, states } = this.#context
    const key = store.keyspaces.topics.key(topic)
    const isNew = record.createdId > this.#batch.throughId
    const state = isNew ? undefined : await states.load(topic)
    // The blocks of the two logs may differ, and with them the sizes of what was trimmed.
    const bytesBefore = state?.bytes ?? record.trimmed.bytes
    const hasTrimmed = state !== undefined && state.trimmed.id >= record.trimmed.id
    const trimmed = hasTrimmed ? state.trimmed : { ...record.trimmed, bytes: bytesBefore }
    this.topicBytes.set(topic, bytesBefore)
    const value = encodeTopicRecord({ ...record, trimmed })
    this.#batch.add({ type: 'put', key, value }, key.length + value.length)
    await this.#batch.writeIfFull()
  }

  /** Sets the retention of a topic that has no events yet. */
  earlyRetention(topic: string, retention: Retention | null): void {
    this.#unmatchedRetentions.delete(topic)
    for (const operation of this.#context.trim.earlyRetentions.operations(topic, retention))
      this.#batch.add(operation, topic.length + 64)
  }

  async cursor(topic: string, consumer: string, bytes: Uint8Array): Promise<void> {
    const key = this.#context.store.keyspaces.cursors.nameKey(topic, consumer)
    const record = reading('cursors', key, topic, () => decodeCursor(topic, bytes))
    for (const feature of featuresOfCursor(topic, record)) this.#batch.need(feature)
    await this.#put(this.#cursors, topic, key, bytes)
  }

  async producer(topic: string, producerId: string, bytes: Uint8Array): Promise<void> {
    const key = this.#context.store.keyspaces.producers.nameKey(topic, producerId)
    reading('producers', key, topic, () => new ProducerResults(bytes).all())
    await this.#put(this.#producers, topic, key, bytes)
  }

  /** Removes all records that the export lacks. Call it after the export's last record. */
  async end(): Promise<void> {
    for (const topic of this.#unmatchedRetentions) this.earlyRetention(topic, null)
    await this.#cursors.finish(this.#remove)
    await this.#removeDeltas()
    await this.#producers.finish(this.#remove)
    await this.waiting.end()
  }

  async close(): Promise<void> {
    for (const stored of [this.#cursors, this.#producers, this.waiting]) await stored.close()
  }

  async #put(
    stored: StoredEntryDiff,
    topic: string,
    key: Uint8Array,
    bytes: Uint8Array,
  ): Promise<void> {
    // This log has deleted such a topic itself.
    if (this.#plan.skipped.has(topic)) return
    // Both sides are sorted by key, so the stored records before this key are those that the export lacks.
    const value = await stored.passTo(key, this.#remove)
    if (value !== undefined && compareBytes(value, bytes) === 0) return
    this.#batch.add({ type: 'put', key, value: bytes.slice() }, key.length + bytes.length)
    if (value !== undefined) this.#eraseReport(key)
  }

  /**
   * The cursors of an export are whole. So only a cursor that it leaves out still needs its deltas, the separate
   * entries with changes to its lists.
   */
  async #removeDeltas(): Promise<void> {
    const { store } = this.#context
    const { keyspaces } = store
    for await (const [key] of store.scan(allDeltas(keyspaces), { keysOnly: true })) {
      const { topic, name } = keyspaces.cursors.names(cursorOfDelta(keyspaces, key))
      if (!this.#isLeftOut('cursor', topic, name)) this.#batch.add({ type: 'del', key }, key.length)
    }
  }

  /** The exported log may have erased the error message in a report that this log had. */
  #eraseReport(key: Uint8Array): void {
    const { store, trim } = this.#context
    if (!isReportKey(store, key)) return
    for (const operation of trim.erasures.operationsToErase([reportsSpan]))
      this.#batch.add(operation, 0)
  }

  #storedIn(type: RecordType, keyspace: Keyspace): StoredEntryDiff {
    const isKept = (key: Uint8Array): boolean => {
      const { topic, name } = keyspace.names(key)
      return this.#isLeftOut(type, topic, name)
    }
    return new StoredEntryDiff(() => this.#context.store.scan(keyspace.range()), isKept)
  }

  #isLeftOut(type: RecordType, topic: string, name: string): boolean {
    return this.#leftOut.has(recordMark(type, topic, name).topic)
  }

  readonly #remove = (key: Uint8Array): void => {
    this.#batch.add({ type: 'del', key }, key.length)
    this.#eraseReport(key)
  }
}
