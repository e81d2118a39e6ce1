/**
 * Writes the log as an export, in the format that all engines share. It reads one kind of record after the other from a
 * single snapshot, page by page (export.sql), and passes them to core's `ExportWriter`. The SQL calls each kind a part.
 * That format groups events into blocks and commits, which PostgreSQL does not store, so this file forms them.
 */
import type {
  ByteSink,
  ExportOptions,
  LogEvent,
  Retention,
  TransferResult,
} from '@goethe/core/internal/api'
import {
  type Output,
  checkExport,
  outputOf,
  pointOfText,
  textOfPoint,
} from '@goethe/core/internal/arguments'
import {
  type Deletion,
  ExportWriter,
  divergedExportError,
  pointOfHeader,
} from '@goethe/core/internal/backup'
import { GoetheError, abortedError } from '@goethe/core/internal/basics'
import {
  Block,
  type ExportHeader,
  type Span,
  encodeEvents,
  exportVersionOf,
} from '@goethe/core/internal/format'
import { includes, lineageOf } from '@goethe/core/internal/history'
import type { LogContext } from '../context.js'
import { eventsOf } from '../database/event-rows.js'
import { textOfId } from '../database/ids.js'
import type { Snapshot } from '../database/snapshot.js'
import { exportedBlockBytes, exportedBlocksMax, pageBytesMax } from '../limits.js'
import type { ExportStart, ExportStatements, ExportedPart } from '../operations/statements.js'
import { historyOf } from '../read/history.js'
import { spanOfRow } from '../read/spans.js'
import { exportedCursor } from './export-cursors.js'
import { type NamedRecord, exportedProducer, exportedReport, exportedScheduled } from './records.js'
import { wholeSnapshot } from './whole-snapshot.js'

interface TopicRow {
  readonly topic: string
  readonly firstId: string
  readonly trimmedId: string
  readonly trimmedSequence: number
  /** Version 7 of the schema does not tell. */
  readonly trimmedMs?: number | null
  readonly trimmedBytes: number
  readonly retention: Retention | null
  readonly heldId: string | null
}

/** Implements `EventLogApi.exportTo`. It closes the sink after a success, and aborts it after a failure. */
export async function exportLog(
  context: LogContext,
  sink: ByteSink,
  options: ExportOptions,
): Promise<TransferResult> {
  const after = checkExport(options)
  const output = outputOf(sink)
  let snapshot: Snapshot | undefined
  const forget = context.lifecycle.onClose(() => snapshot?.end())
  try {
    snapshot = await wholeSnapshot(context, options.signal)
    context.lifecycle.assertOpen()
    const result = await new Exporter(context, snapshot, after, output, options).run()
    await output.close()
    return result
  } catch (error) {
    await output.abort(error)
    throw error
  } finally {
    await snapshot?.end()
    forget()
  }
}

class Exporter {
  readonly #context: LogContext
  readonly #snapshot: Snapshot
  readonly #after: bigint
  readonly #writer: ExportWriter
  readonly #options: ExportOptions

  constructor(
    context: LogContext,
    snapshot: Snapshot,
    after: bigint,
    output: Output,
    options: ExportOptions,
  ) {
    this.#context = context
    this.#snapshot = snapshot
    this.#after = after
    this.#writer = new ExportWriter(output)
    this.#options = options
  }

  async run(): Promise<TransferResult> {
    const writer = this.#writer
    const start = await this.#begin()
    const header = await this.#headerOf(start)
    const { logId, lastId } = header
    const point = textOfPoint(pointOfHeader(header)!)
    await writer.header(header)
    await this.#topics()
    await this.#redactions(start.redaction ?? '0')
    for await (const page of this.#pages('deletions')) await writer.deletions(page.map(deletionOf))
    await this.#events(lastId)
    if (start.hasRetentions) await this.#earlyRetentions()
    await this.#cursors()
    for await (const row of this.#rows('producers')) await this.#record(exportedProducer(row))
    for await (const row of this.#rows('waiting')) await this.#record(exportedScheduled(row))
    await this.#snapshot.end()
    // The mark is the last id that readers see, and the events up to it are durable.
    if (lastId > BigInt(start.mark)) await this.#makeDurable(point)
    await writer.end(lastId)
    return { logId, events: writer.events, bytes: writer.bytes, lastId, point }
  }

  async #begin(): Promise<ExportStart> {
    const [start] = await this.#call('begin_export', { after: textOfId(this.#after) })
    return JSON.parse(start!)
  }

  /** Rejects with GOETHE_DIVERGED if the log lacks the point of the previous export. */
  async #headerOf({ features, ...start }: ExportStart): Promise<ExportHeader & { spans: Span[] }> {
    const { since } = this.#options
    const [after, lastId, spans] = [this.#after, BigInt(start.lastId), start.spans.map(spanOfRow)]
    if (since && (await includes(lineageOf(spans, lastId), pointOfText(since)!)) === false)
      throw divergedExportError(since)
    const version = exportVersionOf(features, after > 0n)
    const hasWaiting = features.includes('schedules')
    return { version, logId: this.#context.facts.id, after, lastId, spans, hasWaiting, marked: [] }
  }

  async #topics(): Promise<void> {
    for await (const row of this.#rows<TopicRow>('topics')) {
      const { topic, retention, heldId, trimmedSequence: sequence, trimmedBytes: bytes } = row
      const trimmed = {
        id: BigInt(row.trimmedId),
        sequence,
        bytes,
        latestMs: row.trimmedMs ?? undefined,
      }
      const record = { createdId: BigInt(row.firstId), retention, trimmed }
      await this.#writer.topic(topic, record, heldId === null ? undefined : BigInt(heldId))
    }
  }

  async #earlyRetentions(): Promise<void> {
    for await (const [topic, retention] of this.#rows<[string, Retention]>('retentions'))
      await this.#writer.earlyRetention(topic, retention)
  }

  /** `last` is the number of the log's last redaction. */
  async #redactions(last: string): Promise<void> {
    if (last === '0') return
    this.#writer.hash(new TextEncoder().encode(last))
    if (this.#after === 0n) return
    for await (const blocks of this.#commits('redactions')) await this.#writer.redacted(blocks)
    await this.#writer.eraseTrimmed()
  }

  async #events(lastId: bigint): Promise<void> {
    const writer = this.#writer
    let writtenId = this.#after
    const commit = async (id: bigint, blocks: readonly Block[]): Promise<void> => {
      await writer.commit((writtenId = id), blocks)
      this.#options.onProgress?.({ events: writer.events, bytes: writer.bytes, lastId: id })
    }
    for await (const blocks of this.#commits('events')) await commit(blocks.at(-1)!.lastId, blocks)
    // The last events were removed, and no later one may get their ids.
    if (writtenId < lastId) await commit(lastId, [])
  }

  /** Core stores the reports of projections as cursors, and an import expects all cursors in the order of their names. */
  async #cursors(): Promise<void> {
    const nameOf = ({ topic, name }: NamedRecord): string => `${topic}:${name}`
    const reports: NamedRecord[] = []
    for await (const row of this.#rows('reports')) reports.push(exportedReport(row))
    reports.sort((one, other) => (nameOf(one) < nameOf(other) ? -1 : 1))
    for await (const row of this.#rows('cursors')) {
      const cursor = exportedCursor(row)
      while (reports[0] && nameOf(reports[0]) < nameOf(cursor)) await this.#record(reports.shift()!)
      await this.#record(cursor)
    }
    for (const report of reports) await this.#record(report)
  }

  /** A crash could still take back the events without a mark. Their append has nearly always set it by now. */
  async #makeDurable(point: string): Promise<void> {
    const { database, lifecycle } = this.#context
    const isMarked = async (): Promise<boolean> =>
      (await historyOf(database, { includes: point })).includes !== false
    lifecycle.assertOpen()
    if (await isMarked()) return
    await database.change('mark_left_events')
    if (await isMarked()) return
    const message = 'PostgreSQL has lost the last events of the export in a crash; make it again'
    throw new GoetheError('GOETHE_UNAVAILABLE', message)
  }

  #record({ type, topic, name, bytes }: NamedRecord): Promise<void> {
    return this.#writer.record(type, topic, name, bytes)
  }

  async *#commits(part: ExportedPart): AsyncGenerator<Block[]> {
    for await (const page of this.#pages(part)) {
      const blocks = blocksOf(page.map(eventOf))
      while (blocks.length > 0) yield blocks.splice(0, exportedBlocksMax)
    }
  }

  async *#rows<Row = never>(part: ExportedPart): AsyncGenerator<Row> {
    for await (const page of this.#pages(part)) for (const row of page) yield JSON.parse(row) as Row
  }

  async *#pages(part: ExportedPart): AsyncGenerator<string[]> {
    await this.#call('open_export', { part, after: textOfId(this.#after) })
    for (;;) {
      const page = await this.#call('fetch_export', { bytesMax: pageBytesMax })
      if (page.length === 0) return
      yield page
    }
  }

  async #call<Name extends keyof ExportStatements>(
    operation: Name,
    request: ExportStatements[Name]['request'],
  ): Promise<string[]> {
    const { signal } = this.#options
    if (signal?.aborted) throw abortedError(signal)
    const text = `select answer::text from goethe.${operation}($1) answer`
    const values = [this.#context.database.textOf(request)]
    return (await this.#snapshot.read(text, values)).map((row) => row['answer']!)
  }
}

function eventOf(row: string): LogEvent {
  const end = row.indexOf('\n')
  return eventsOf(row.slice(0, end), row.slice(end + 1))[0]!
}

function deletionOf(row: string): Deletion {
  const [topic, lastId, atId] = JSON.parse(row) as [string, string, string]
  return { topic, lastId: BigInt(lastId), atId: BigInt(atId) }
}

/** A block has events of one topic with consecutive ids. */
function blocksOf(events: readonly LogEvent[]): Block[] {
  const groups: LogEvent[][] = []
  let bytes = 0
  for (const event of events) {
    const last = groups.at(-1)?.at(-1)
    const size = event.payload.length + (event.attributes?.size ?? 0)
    bytes += size
    if (last?.topic === event.topic && last.id + 1n === event.id && bytes <= exportedBlockBytes) {
      groups.at(-1)!.push(event)
    } else {
      groups.push([event])
      bytes = size
    }
  }
  return groups.map((group) => new Block(group[0]!.topic, encodeEvents(group, {}), group))
}
