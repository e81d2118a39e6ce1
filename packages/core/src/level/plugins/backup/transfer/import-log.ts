/**
 * Restores an export frame by frame, each commit as it was. Each batch stores the progress together
 * with the events. So an interrupted import continues where it stopped when it is called with the
 * same export again. Until the end frame, the log rejects all other writes. All checks that can refuse an
 * export come before the first change.
 *
 * A *mark* is a placeholder that an export has for a damaged event or record. The *spans* of a log's history, one for
 * each opening that changed it, tell whether the export continues this log.
 *
 * The batch's `throughId` is the last id that the log has so far. The *goal* is the point of an export whose incomplete
 * import has removed or redacted events, so that no older export can complete it. The second argument of `batch.add` is
 * a rough size in bytes, which only decides when the batch is full.
 */
import type { ImportOptions, TransferResult } from '../../../../contract/api/upkeep-api.js'
import { checkImport } from '../../../../contract/arguments/transfer-options.js'
import { featuresOfTimes, listedEventsOf } from '../../../times/listed-event.js'
import { noteOperations } from '../../../times/time-notes.js'
import { Block } from '../../../../contract/format/block.js'
import { partsOf } from '../../../../contract/format/block-parts.js'
import { timeIndexEntriesOf } from '../../../format/block-intervals.js'
import { commitKey, encodeCommitLabels } from '../../../labels/label-records.js'
import { encodeCommit } from '../../../format/commit-record.js'
import { abortedError } from '../../../../contract/errors.js'
import type { LogFeature } from '../../../../contract/format/features.js'
import type { SpanWriter } from '../../../history/span-writer.js'
import { ImportBatch, type ImportBatchContext } from './import-batch.js'
import { lackingTopics } from './import-lacks.js'
import { RecordsImport, type RecordsContext } from './import-records.js'
import { encodeTimeIndexEntry } from '../../../format/time-index-entry.js'
import { textOfPoint } from '../../../../contract/arguments/history-point.js'
import type { ExportHeader } from '../../../../contract/format/export-header.js'
import { type MarkedRange, isRecordMark } from '../../../../contract/format/marked-ranges.js'
import { type HistoryContext, importedSpans, sourcePoint } from './import-history.js'
import { type ExportedTopics, checkMarks, isMarked, ownMarks, planTopics } from './import-topics.js'
import { redactionNote } from '../../../store/erasure-records.js'
import { BlockRange } from '../../../../contract/format/block-range.js'
import { mayHaveRedactions } from '../../../../contract/format/redaction-mark.js'
import { letterNotes } from '../../../store/erasure-records.js'
import { importRedactions } from '../../removal/erasure/exported-redactions.js'
import { eraseTrimmedRemains } from '../../removal/erasure/trimmed-remains.js'
import {
  type ExportPart,
  type ExportedTopic,
  readExport,
} from '../../../../contract/backup/read-export.js'
import { checkFollows, importResult } from '../../../../contract/backup/transfer-rules.js'
import type { RetentionTime } from '../../../../contract/removal/retention-time.js'
import { retentionTimeOperation } from '../../../store/meta.js'
import { noteOf } from '../../../store/deletion-notes.js'
import { waitingName } from '../../../../contract/arguments/waiting-position.js'

export interface ImportContext extends ImportBatchContext, RecordsContext, HistoryContext {
  spans: SpanWriter
  time: RetentionTime
  intervalNs: bigint
  /** Called after the stored cursors and scheduled events were replaced. */
  onCursors(): void
}

/** Writes an export into the log. Its frames are the header, the topics, then commits and records, and the end. */
export async function importLog(
  context: ImportContext,
  source: AsyncIterable<Uint8Array>,
  options: ImportOptions,
): Promise<TransferResult> {
  checkImport(source, options)
  const importer = new Importer(context, options)
  try {
    for await (const part of readExport(source)) {
      if (options.signal?.aborted) throw abortedError(options.signal)
      await importer.take(part)
    }
  } finally {
    context.spans.resume()
    await importer.close()
  }
  return importer.result!
}

/** Writes the commits and records of an export. */
interface Target {
  batch: ImportBatch
  records: RecordsImport
}

/** The import, as its header describes it. */
interface Import {
  header: ExportHeader
  /** Undefined if the log is ahead of the export, which then has nothing new. */
  batch: ImportBatch | undefined
}

class Importer {
  /** Undefined until the end of the export. */
  result: TransferResult | undefined
  readonly #context: ImportContext
  readonly #options: ImportOptions
  #import: Import | undefined
  /** The topics of the export so far. Undefined after the last one. */
  #topics: Map<string, ExportedTopic> | undefined = new Map()
  #into: Target | undefined
  #lacking: string[] = []
  /** True if an earlier call has left the import incomplete. */
  #isResumed = false
  #events = 0
  #bytes = 0

  constructor(context: ImportContext, options: ImportOptions) {
    this.#context = context
    this.#options = options
  }

  async take(part: ExportPart): Promise<void> {
    if (part.type === 'header') return this.#header(part.header, part.features)
    if (part.type === 'topic') return void this.#topics!.set(part.topic, part)
    if (this.#topics !== undefined) await this.#begin(this.#import!, this.#topics)
    const into = this.#into
    if (part.type === 'end') {
      if (into !== undefined) await this.#end(into)
      const progress = { events: this.#events, bytes: this.#bytes, lastId: part.lastId }
      this.result = importResult(this.#import!.header, progress, this.#lacking)
      return
    }
    if (into === undefined) return
    const { batch, records } = into
    if (part.type === 'commit') await this.#commit(into, part.id, part.blocks)
    if (part.type === 'deletions')
      for (const deletion of part.deletions) batch.add(noteOf(this.#context.store, deletion), 64)
    if (part.type === 'retention') records.earlyRetention(part.topic, part.retention)
    if (part.type === 'cursor') await records.cursor(part.topic, part.name, part.bytes)
    if (part.type === 'producer') await records.producer(part.topic, part.name, part.bytes)
    if (part.type === 'waiting')
      await records.waiting.add(waitingName(part.topic, part.name), part.bytes)
    await batch.writeIfFull()
  }

  async close(): Promise<void> {
    await this.#into?.records.close()
  }

  async #header(header: ExportHeader, features: readonly LogFeature[]): Promise<void> {
    const { logId } = header
    // Writes that the log has accepted before the import count as its own.
    await this.#context.committer.change(async () => {
      this.#context.spans.pause()
      return []
    })
    const logLastId = this.#context.lastId()
    checkFollows(header, this.#context.imported(), logLastId)
    this.#isResumed = this.#context.imported()?.complete === false
    const spans = await importedSpans(this.#context, header)
    const start = {
      logId,
      throughId: logLastId,
      point: textOfPoint(sourcePoint(header)),
      goal: this.#context.imported()?.goal,
      marked: this.#markedAfter(header),
    }
    const batch = spans && new ImportBatch(this.#context, start, spans)
    for (const feature of features) batch?.need(feature)
    if (header.hasWaiting) batch?.need('schedules')
    this.#import = { header, batch }
    // Nothing can refuse the export any more. Nobody may take the empty log for the restored one.
    if (logLastId === 0n) await batch?.write({ complete: false })
  }

  /** Makes the last checks that can refuse the export, and only then changes the log. */
  async #begin({ header, batch }: Import, topics: ExportedTopics): Promise<void> {
    this.#topics = undefined
    const marked = this.#marked()
    checkMarks(marked, header, topics)
    if (batch !== undefined) {
      const plan = await planTopics(this.#context.trim, header, topics)
      this.#into = { batch, records: new RecordsImport(this.#context, batch, plan, header.marked) }
      await this.#into.records.begin()
    }
    // From here on, the incomplete import keeps other trims out.
    const marks = ownMarks(marked, header, topics)
    this.#lacking = await lackingTopics(this.#context.store, this.#context.lastId(), topics, marks)
  }

  /** The marks of events that the log has. An incomplete import has listed those too that it did not reach. */
  #marked(): MarkedRange[] {
    const { marked = [] } = this.#context.imported() ?? {}
    return marked.filter((range) => !isRecordMark(range) && range.firstId <= this.#context.lastId())
  }

  /** The marks that the log has after the import. It keeps its own copy of an event that the export has lost. */
  #markedAfter({ marked }: ExportHeader): MarkedRange[] {
    const existing = this.#marked()
    const isNew = ({ topic, lastId }: MarkedRange): boolean =>
      lastId > this.#context.lastId() && !isMarked(existing, topic, lastId)
    return [...existing, ...marked.filter(isNew), ...marked.filter(isRecordMark)]
  }

  async #commit(into: Target, id: bigint, exported: readonly Block[]): Promise<void> {
    const { keyspaces } = this.#context.store
    const { batch } = into
    const blocks: Block[] = []
    const redacted: Block[] = []
    for (const block of exported) {
      if (block.firstId <= batch.throughId && mayHaveRedactions(block)) redacted.push(block)
      blocks.push(...eventsAfter(batch.throughId, block))
    }
    // An empty commit with the id 0 asks for an erasure of all trimmed events, because some redacted ones may be
    // trimmed.
    const erasesTrimmed = id === 0n && batch.throughId > 0n
    if (redacted.length > 0 || erasesTrimmed) {
      // A redaction changes the record of its topic, which may still be in the batch.
      await batch.writeGoal()
      // The exported log may have redacted after any of its events, so each export up to these must hear of it.
      const trim = { ...this.#context.trim, lastId: () => this.#import!.header.lastId }
      await importRedactions(trim, redacted, batch.throughId)
      if (erasesTrimmed) await eraseTrimmedRemains(trim, () => false)
    }
    // The log already has this commit, from the interrupted import or an earlier export.
    if (id <= batch.throughId) return
    for (const block of blocks) await this.#block(into, block)
    const listed = blocks.flatMap((block) => listedEventsOf(block))
    if (listed.length > 0) {
      for (const feature of featuresOfTimes(listed)) batch.need(feature)
      const isCompact = this.#context.format.has('compact')
      for (const note of noteOperations(keyspaces.times, id, listed, isCompact)) batch.add(note, 64)
    }
    const names = blocks.map(({ topic, lastId }) => ({ topic, lastId }))
    batch.throughId = id
    batch.add({ type: 'put', key: keyspaces.commits.idKey(id), value: encodeCommit(names) }, 0)
    this.#options.onProgress?.({ events: this.#events, bytes: this.#bytes, lastId: id })
  }

  async #block({ batch, records }: Target, block: Block): Promise<void> {
    const { topic, bytes } = block
    const { topicBytes } = records
    const state = await this.#context.states.load(topic)
    const before = topicBytes.get(topic) ?? state.bytes
    const hashes = block.attributes?.hashes(this.#context.format.has('compact'))
    if (hashes !== undefined) {
      batch.need('attributes')
      if (block.attributes!.hasKeys) batch.need('idempotency')
      const key = commitKey(this.#context.store.keyspaces.labels, block.lastId)
      const value = encodeCommitLabels([{ id: block.lastId, hashes }])
      batch.add({ type: 'put', key, value }, value.length)
    }
    if (block.attributes?.hasMetadata === true) {
      for (const note of letterNotes(this.#context.store, topic, block.attributes.events()))
        batch.add(note, 0)
    }
    batch.add({ type: 'put', key: state.eventKey(block.lastId), value: bytes }, bytes.length)
    // An earlier export of this log may have these events with their content, if it has gone back to a snapshot.
    if (mayHaveRedactions(block))
      batch.add(redactionNote(this.#context.store, this.#import!.header.lastId, block, bytes), 64)
    for (const entry of timeIndexEntriesOf(block, this.#context.intervalNs, before)) {
      const key = state.indexKey(entry.start)
      batch.add({ type: 'put', key, value: encodeTimeIndexEntry(entry) }, 0)
      this.#bytes += entry.bytes - (topicBytes.get(topic) ?? before)
      topicBytes.set(topic, entry.bytes)
    }
    this.#events += block.count
  }

  async #end({ batch, records }: Target): Promise<void> {
    await records.end()
    const { store, time } = this.#context
    // Repeated imports of one export must not keep its events for ever.
    const state =
      this.#events > 0 || this.#isResumed ? time.noteRestore(batch.throughId) : undefined
    if (state !== undefined) batch.add(retentionTimeOperation(store, state), 0)
    await batch.write({ complete: true })
    this.#context.onCursors()
  }
}

/**
 * The events of a block that the log does not have yet. A commit may have others as well, if it was merged
 * since the export before.
 */
function eventsAfter(id: bigint, block: Block): Block[] {
  const from = block.indexOf(id + 1n)
  return from === 0 ? [block] : partsOf(new BlockRange(block, from, block.count))
}
