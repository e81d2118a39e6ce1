/**
 * Writes a log as one stream of frames: the records of its topics, its commits in order, then the
 * cursors, producers and scheduled events. An incremental export leaves out only older commits; it has all records.
 * If the store has snapshots, the export shows one moment.
 *
 * A *commit* lists the *blocks* of one write, each with consecutive events of one topic. With `onDamage`, the export
 * has *marks*, that is placeholders, for damaged events. The header has the *spans* of the log's history, one for each
 * opening that changed the log, by which an import checks that the export continues its log.
 */
import type {
  ByteSink,
  ExportOptions,
  TransferResult,
} from '../../../../contract/api/upkeep-api.js'
import {
  type Output,
  checkExport,
  outputOf,
} from '../../../../contract/arguments/transfer-options.js'
import type { Block } from '../../../../contract/format/block.js'
import type { BlockName } from '../../../format/commit-record.js'
import {
  GoetheError,
  abortedError,
  damageError,
  isGoetheError,
} from '../../../../contract/errors.js'
import { trailingId, within } from '../../../store/keyspace.js'
import { RecordReader } from '../../../../contract/format/record.js'
import type { Store } from '../../../store/store.js'
import type { StoreEntry } from '../../../store/store-scan.js'
import { decodeTopicRecord } from '../../../../contract/format/topic-record.js'
import { decoded, reading } from '../../../store/stored-entry.js'
import { partsOf } from '../../../../contract/format/block-parts.js'
import { BlockRange } from '../../../../contract/format/block-range.js'
import { blocksPerEntryMax } from '../../../append/tuning.js'
import { RangeOrder, inReadOrder, neededAt } from '../../../read/range-order.js'
import { exportVersionOf } from '../../../../contract/format/features.js'
import { dateOf } from '../../../../contract/clock.js'
import { lostMark } from '../../../../contract/format/lost-mark.js'
import { blocksOfCommit } from '../../../store/commit-blocks.js'
import { type FetchedBlock, fetchBlocks } from './fetched-blocks.js'
import { exportedCursor } from './exported-cursor.js'
import { ExportMarks } from './export-marks.js'
import { redactionsPrefix } from '../../../store/erasure-records.js'
import { redactedSince } from '../../removal/erasure/exported-redactions.js'
import { nameOfKey, waitingRange } from '../../../store/waiting-entries.js'
import { checkPoint } from '../../../../contract/arguments/history-options.js'
import { textOfPoint, pointOfText } from '../../../../contract/arguments/history-point.js'
import { partsOfName } from '../../../../contract/arguments/waiting-position.js'
import {
  type MarkedRange,
  type RecordType,
  recordMark,
} from '../../../../contract/format/marked-ranges.js'
import { lossOfMarks, withLoss, withoutLoss } from '../../../../contract/history/losses.js'
import { incompleteImportError } from '../../../log-access.js'
import { damageAround } from '../../../store/damaged-range.js'
import { readImport } from '../../../store/meta.js'
import { pointOfHeader } from '../../../../contract/backup/export-point.js'
import { type HoldContext, firstHold } from '../../removal/trim-holds.js'
import { type StoredHistory, spansFrom } from '../../../history/stored-history.js'
import type { StoreFormat } from '../../../store/store-format.js'
import { type Deletion, ExportWriter } from '../../../../contract/backup/export-writer.js'
import { divergedExportError } from '../../../../contract/backup/transfer-rules.js'
import { deletionNotesFrom, deletionOf } from '../../../store/deletion-notes.js'
import { EarlyRetentions } from '../../../store/early-retentions.js'

const deletionsPerFrame = 1000

interface ExportedLog {
  logId: string
  lastId(): bigint
  format: StoreFormat
  history: StoredHistory
  holds: HoldContext
}

interface StoredRecord {
  type: RecordType
  topic: string
  name: string
  value: Uint8Array
  /** Why the record cannot be read, although its value may be intact. */
  cause?: Error | undefined
}

/** Implements `EventLog.exportTo`. It closes the sink after the last frame, and aborts it after an error. */
export async function exportLog(
  store: Store,
  log: ExportedLog,
  sink: ByteSink,
  options: ExportOptions,
): Promise<TransferResult> {
  const after = checkExport(options)
  const output = outputOf(sink)
  let exporter: Exporter | undefined
  try {
    if (options.since !== undefined) await checkContinues(store, log, options.since)
    exporter = new Exporter(store, log, after, output, options)
    const result = await exporter.run()
    await output.close()
    return result
  } catch (error) {
    await output.abort(error)
    throw error
  } finally {
    await exporter?.close()
  }
}

async function checkContinues(
  store: Store,
  { history }: ExportedLog,
  since: string,
): Promise<void> {
  const point = pointOfText(checkPoint('since', since))!
  if ((await history.includes(point)) !== false) return
  // The export before may have marks for damaged events of this log. But a restored log keeps the marks that this
  // log had imported, also after a later import has replaced them here.
  // A loss gives the later points another name, which `withoutLoss` takes back.
  const isOwnDamage = point.lastId > ((await readImport(store, undefined))?.throughId ?? -1n)
  if (isOwnDamage && (await history.includes(withoutLoss(point))) !== false) return
  throw divergedExportError(since)
}

class Exporter {
  readonly #store: Store
  readonly #log: ExportedLog
  /** An incremental export has the events after this id. It is 0 for a full export. */
  readonly #after: bigint
  readonly #writer: ExportWriter
  readonly #options: ExportOptions
  readonly #snapshot: ReturnType<Store['snapshot']>
  readonly #marks: ExportMarks
  /** The last id that the log had reported at the start. */
  readonly #reportedId: bigint
  readonly #features: StoreFormat['features']
  /** The last trimmed id of each topic that has one. The first stored block may still have such events. */
  readonly #trimmedIds = new Map<string, bigint>()
  /** Stored blocks that the commits have named. */
  #blockCount = 0

  constructor(
    store: Store,
    log: ExportedLog,
    after: bigint,
    output: Output,
    options: ExportOptions,
  ) {
    this.#store = store
    this.#log = log
    this.#after = after
    this.#writer = new ExportWriter(output)
    this.#options = options
    this.#snapshot = store.stableSnapshot()
    this.#reportedId = log.lastId()
    this.#features = log.format.features
    this.#marks = new ExportMarks({
      store,
      snapshot: this.#snapshot,
      after,
      mark: lostMark(dateOf(this.#reportedId)),
      onDamage: (error) => this.#leaveOut(error),
    })
  }

  async close(): Promise<void> {
    await this.#snapshot?.close()
  }

  async run(): Promise<TransferResult> {
    const { logId } = this.#log
    const lastId = await this.#findLastId()
    const { topics } = this.#store.keyspaces
    // The marks of damaged events have attributes.
    const forMarks = this.#options.onDamage === undefined ? [] : (['attributes'] as const)
    const version = exportVersionOf([...this.#features, ...forMarks], this.#after > 0n)
    const after = this.#after
    const imported = await readImport(this.#store, this.#snapshot)
    if (imported?.complete === false) throw incompleteImportError()
    const loss = lossOfMarks(imported?.marked)
    const storedSpans = await spansFrom(this.#store, after, this.#snapshot)
    // Without a snapshot, a span may have begun since.
    const spans = storedSpans
      .filter(({ afterId }) => afterId <= lastId)
      .map((span) => withLoss(span, loss))
    const marked = this.#options.onDamage === undefined ? [] : await this.#findDamage(lastId)
    const waiting = await this.#store.first(waitingRange(this.#store), { snapshot: this.#snapshot })
    const header = { version, logId, after, lastId, spans, hasWaiting: !!waiting, marked }
    await this.#writer.header(header)
    await this.#checkTables()
    for await (const entry of this.#scan(topics.range())) await this.#topic(entry, lastId)
    await this.#redactions()
    await this.#deletions()
    await this.#commits(lastId)
    await this.#checkComplete()
    for await (const [topic, retention] of EarlyRetentions.in(this.#store, this.#snapshot))
      await this.#writer.earlyRetention(topic, retention)
    for await (const record of this.#records()) await this.#record(record)
    await this.#checkTables()
    await this.#writer.end(lastId)
    const point = textOfPoint(pointOfHeader(header)!)
    return { logId, events: this.#writer.events, bytes: this.#writer.bytes, lastId, point }
  }

  /**
   * Reads the last id from the snapshot, which may have a commit that the log was not notified of
   * yet.
   */
  async #findLastId(): Promise<bigint> {
    const snapshot = this.#snapshot
    if (snapshot === undefined) return this.#reportedId
    const range = this.#store.keyspaces.commits.range()
    const last = await this.#store.first(range, { reverse: true, snapshot })
    return last === undefined ? 0n : trailingId(last[0])
  }

  /** LevelDB's reads do not notice a damaged table, so the export checks the tables before and after it reads. */
  async #checkTables(): Promise<void> {
    const { root } = this.#store
    await (root.localCopy?.database ?? root).checkTables?.()
  }

  /** The header names the damage, so that an import knows it before it changes anything. */
  async #findDamage(lastId: bigint): Promise<MarkedRange[]> {
    const ranges: MarkedRange[] = []
    const passed = new Map<string, bigint>()
    for await (const [, names] of this.#commitsUpTo(lastId)) {
      for await (const fetched of fetchBlocks(this.#store, this.#newOf(names), this.#snapshot)) {
        for (const one of fetched) {
          const { name, block } = one
          if (name.lastId <= (passed.get(name.topic) ?? 0n)) continue
          if (!(block instanceof Error) || (await this.#isRemoved(one))) continue
          const range = await damageAround(this.#store, name, this.#snapshot)
          passed.set(name.topic, range.lastId)
          ranges.push(range)
        }
      }
    }
    for await (const record of this.#records())
      if (damageOf(record)) ranges.push(recordMark(record.type, record.topic, record.name))
    return ranges
  }

  async #topic([key, value]: StoreEntry, lastId: bigint): Promise<void> {
    const topic = this.#store.keyspaces.topics.text(key)
    const record = reading('topics', key, topic, () => decodeTopicRecord(value))
    if (record.trimmed.id > 0n) this.#trimmedIds.set(topic, record.trimmed.id)
    // An import needs the hold to tell whether this log keeps events longer than its retention says.
    const hold =
      record.retention &&
      (await firstHold(this.#log.holds, topic, lastId).catch((error: unknown) => {
        // The export reports a damaged cursor when it comes to it.
        if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
      }))
    await this.#writer.topic(topic, record, hold ? hold.id : undefined)
  }

  async *#records(): AsyncGenerator<StoredRecord> {
    const { cursors, producers } = this.#store.keyspaces
    for await (const [key, value] of this.#scan(cursors.range())) {
      const cursor = await exportedCursor(this.#store, this.#snapshot, key, value)
      if (cursor !== undefined) yield { type: 'cursor', ...cursor, ...cursors.names(key) }
    }
    for await (const [key, value] of this.#scan(producers.range()))
      yield { type: 'producer', value, ...producers.names(key) }
    for await (const [stored, value] of this.#scan(waitingRange(this.#store))) {
      if (this.#options.signal?.aborted) throw abortedError(this.#options.signal)
      const { topic, key } = partsOfName(nameOfKey(this.#store, stored))
      yield { type: 'waiting', value, topic, name: key }
    }
  }

  /** A damaged record would make the whole export useless, because an import refuses it. */
  async #record(record: StoredRecord): Promise<void> {
    const { type, topic, name, value } = record
    const damage = damageOf(record)
    if (damage !== undefined) return this.#leaveOut(damage)
    await this.#writer.record(type, topic, name, value)
  }

  /** Repeats the events of earlier exports that were redacted since. */
  async #redactions(): Promise<void> {
    let hasAny = false
    for await (const note of this.#scan(within(redactionsPrefix(this.#store)))) {
      if (this.#options.signal?.aborted) throw abortedError(this.#options.signal)
      this.#writer.hash(note[1])
      const blocks = await redactedSince(
        this.#store,
        note,
        this.#after,
        this.#trimmedIds,
        this.#snapshot,
      ).catch((error: unknown) => {
        if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
        throw lostRedaction(error)
      })
      if (blocks === undefined) continue
      hasAny = true
      if (blocks.length > 0) await this.#writer.redacted(blocks)
    }
    // Some redacted events may be trimmed by now, so the import must erase all trimmed events.
    if (hasAny) await this.#writer.eraseTrimmed()
  }

  /** An incremental export has only the deletions after its start. */
  async #deletions(): Promise<void> {
    const deletions: Deletion[] = []
    for await (const note of this.#scan(deletionNotesFrom(this.#store, this.#after))) {
      if (deletions.push(deletionOf(this.#store, note)) === deletionsPerFrame)
        await this.#writer.deletions(deletions.splice(0))
    }
    if (deletions.length > 0) await this.#writer.deletions(deletions)
  }

  async #commits(lastId: bigint): Promise<void> {
    for await (const [id, names] of this.#commitsUpTo(lastId)) {
      await this.#commit(id, names)
      this.#options.onProgress?.({
        events: this.#writer.events,
        bytes: this.#writer.bytes,
        lastId: id,
      })
    }
  }

  async *#commitsUpTo(lastId: bigint): AsyncGenerator<[id: bigint, names: BlockName[]]> {
    if (this.#after >= lastId) return
    const { commits } = this.#store.keyspaces
    const range = { gte: commits.idKey(this.#after + 1n), lte: commits.idKey(lastId) }
    for await (const entry of this.#scan(range)) {
      if (this.#options.signal?.aborted) throw abortedError(this.#options.signal)
      yield [trailingId(entry[0]), await blocksOfCommit(this.#store, entry, this.#snapshot)]
    }
  }

  /**
   * Merged blocks become small ones again, which every version of Goethe knows. Their commit may then
   * need several frames, and may have events of the export before. Trimmed events are cut out of their block.
   */
  async #commit(id: bigint, names: BlockName[]): Promise<void> {
    // `false` means forwards, here and below. The ids of merged blocks interleave, and `order` sorts their events.
    const order = new RangeOrder(false)
    let blocks: Block[] = []
    const wanted = this.#newOf(inReadOrder(names, false))
    let index = 0
    for await (const fetched of fetchBlocks(this.#store, wanted, this.#snapshot)) {
      for (const one of fetched) {
        const { name, block: stored } = one
        if (one.isFound) this.#blockCount++
        for (const block of stored instanceof Error
          ? await this.#marksFor(one, names, stored)
          : [stored]) {
          const trimmedId = this.#trimmedIds.get(name.topic) ?? 0n
          const afterId = trimmedId > this.#after ? trimmedId : this.#after
          order.add(BlockRange.between(block, afterId + 1n, name.lastId))
        }
        const next = wanted[++index]
        for (const range of order.takeBefore(next && neededAt(next, false))) {
          const isAsStored = !range.block.isMerged && range.count === range.block.count
          for (const part of isAsStored ? [range.block] : partsOf(range)) {
            if (blocks.length === blocksPerEntryMax) {
              await this.#writer.commit(blocks.at(-1)!.lastId, blocks)
              blocks = []
            }
            blocks.push(part)
          }
        }
      }
    }
    await this.#writer.commit(id, blocks)
  }

  /** Leaves out the blocks that the export before has. */
  #newOf(names: readonly BlockName[]): BlockName[] {
    return names.filter(({ lastId }) => lastId > this.#after)
  }

  /** Returns marks for a damaged block, or nothing if it was trimmed after its commit was read. */
  async #marksFor(one: FetchedBlock, names: readonly BlockName[], damage: Error): Promise<Block[]> {
    return (await this.#isRemoved(one)) ? [] : this.#marks.blocksFor(one.name, names, damage)
  }

  async #isRemoved({ name: { topic, lastId }, isFound }: FetchedBlock): Promise<boolean> {
    if (isFound) return false
    const key = this.#store.keyspaces.topics.key(topic)
    const value = await this.#store.get(key, this.#snapshot)
    const record = value && reading('topics', key, topic, () => decodeTopicRecord(value))
    return record === undefined || record.createdId > lastId || record.trimmed.id >= lastId
  }

  #leaveOut(error: GoetheError): void {
    const { onDamage } = this.#options
    if (onDamage === undefined) throw error
    onDamage(error)
  }

  /** Counts the blocks of a full export, which would lack those of a missing commit. */
  async #checkComplete(): Promise<void> {
    const snapshot = this.#snapshot
    if (this.#after > 0n || snapshot === undefined) return
    const range = this.#store.keyspaces.events.range()
    let unlisted = -this.#blockCount
    for await (const keys of this.#store.scan(range, { keysOnly: true, snapshot }).batches())
      unlisted += keys.length
    if (unlisted > 0) throw damageError(`The commits of the log lack ${unlisted} of its blocks`)
  }

  async *#scan(range: object): AsyncGenerator<StoreEntry> {
    yield* this.#store.scan(range, { snapshot: this.#snapshot })
  }
}

/** No later export repeats a redaction, so one that is left out would leave the content in each restored log. */
function lostRedaction(cause: GoetheError): GoetheError {
  return damageError(
    `An incremental export must repeat the latest redactions, but one is damaged: ${cause.message}. ` +
      'Make full exports until one has an event that came after the redaction, and restore them only into new logs',
    { cause, details: cause.details },
  )
}

function damageOf(record: StoredRecord): GoetheError | undefined {
  const { type, topic, name, value } = record
  const cause = record.cause ?? decoded(() => new RecordReader(value))
  if (!(cause instanceof Error)) return undefined
  const owner = type === 'waiting' ? 'the scheduled event' : type
  const message = `The record of ${owner} '${name}' in '${topic}' is damaged: ${cause.message}`
  return damageError(message, { cause, details: { topic } })
}
