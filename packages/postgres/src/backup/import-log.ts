/**
 * Takes an export into the log. Core's `readExport` decodes it into parts: a header, topics, commits of events, and records
 * such as cursors. This file turns each part into rows, which `ImportSteps` sends in short transactions. import.sql tells
 * the steps.
 */
import type { ImportOptions, TransferResult } from '@goethe/core/internal/api'
import { checkImport } from '@goethe/core/internal/arguments'
import {
  type ExportPart,
  importResult,
  readExport,
  readingExport,
  runningImportError,
} from '@goethe/core/internal/backup'
import { restoredPauseMs } from '@goethe/core/internal/basics'
import { type ExportHeader, decodeCursor } from '@goethe/core/internal/format'
import type { LogContext } from '../context.js'
import { importDeliveries, openWorkOf, rowOfCursor, withInterruptedJobs } from './import-cursors.js'
import { EventImport } from './import-events.js'
import { type ImportStart, beginImport, checkTopics } from './import-start.js'
import { ImportSteps } from './import-steps.js'
import { type NamedRecord, rowOfReport, rowOfScheduled, rowsOfProducer } from './records.js'

export class Imports {
  readonly #context: LogContext
  readonly #onEnd: () => void
  #isRunning = false

  /** `onEnd` tells the other parts of the log that an import may have changed anything. */
  constructor(context: LogContext, onEnd: () => void) {
    this.#context = context
    this.#onEnd = onEnd
  }

  /** Imports an export. This object runs only one import at a time. */
  async run(source: AsyncIterable<Uint8Array>, options: ImportOptions): Promise<TransferResult> {
    checkImport(source, options)
    if (this.#isRunning) throw runningImportError()
    this.#isRunning = true
    try {
      return await importLog(this.#context, source, options)
    } finally {
      this.#isRunning = false
      if (!this.#context.lifecycle.isClosed) this.#onEnd()
    }
  }
}

async function importLog(
  context: LogContext,
  source: AsyncIterable<Uint8Array>,
  options: ImportOptions,
): Promise<TransferResult> {
  const steps = new ImportSteps(context, options.signal)
  let header!: ExportHeader
  let importer: Importer | undefined
  for await (const part of readExport(source)) {
    steps.check()
    if (part.type !== 'header') {
      await importer?.take(part)
      continue
    }
    header = part.header
    const start = await beginImport(context.database, steps, header)
    importer = start && new Importer(steps, start, options)
  }
  const { events = 0, bytes = 0 } = importer?.events ?? {}
  return importResult(header, { events, bytes, lastId: header.lastId }, importer?.lacking ?? [])
}

class Importer {
  readonly events: EventImport
  /** Undefined until the topics of the export have ended. */
  lacking: string[] | undefined
  readonly #steps: ImportSteps
  readonly #start: ImportStart

  constructor(steps: ImportSteps, start: ImportStart, { onProgress }: ImportOptions) {
    this.events = new EventImport(steps, start.lastId, onProgress)
    this.#steps = steps
    this.#start = start
  }

  async take(part: Exclude<ExportPart, { type: 'header' }>): Promise<void> {
    if (part.type === 'topic') return await this.#topic(part)
    if (this.lacking === undefined) await this.#applyTopics()
    if (part.type === 'commit') return await this.events.commit(part.id, part.blocks)
    await this.events.flush()
    switch (part.type) {
      case 'deletions':
        for (const { topic, lastId, atId } of part.deletions) {
          const row = [topic, String(lastId), String(atId)]
          await this.#steps.add('import_deletions', 'rows', row, topic.length)
        }
        return
      case 'retention':
        return await this.#steps.add('import_records', 'retentions', part, part.topic.length)
      case 'cursor':
        return await this.#cursor(part)
      case 'producer':
        for (const row of readingExport(() => rowsOfProducer(part)))
          await this.#steps.add('import_records', 'producers', row, part.topic.length)
        return
      case 'waiting': {
        const row = readingExport(() => rowOfScheduled(part))
        return await this.#steps.add('import_records', 'waiting', row, part.bytes.length)
      }
      case 'end':
        await this.#steps.take('end_import', {
          lastId: String(part.lastId),
          pauseMs: restoredPauseMs,
        })
    }
  }

  async #topic({ topic, record, heldId }: Extract<ExportPart, { type: 'topic' }>): Promise<void> {
    const row = {
      topic,
      first_id: String(record.createdId),
      trimmed_id: String(record.trimmed.id),
      trimmed_sequence: record.trimmed.sequence,
      trimmed_ms: record.trimmed.latestMs,
      retention: record.retention,
      held_id: heldId?.toString(),
    }
    await this.#steps.add('import_topics', 'rows', row, topic.length)
  }

  /**
   * Runs after the last topic of the export. The checks that can refuse it come first, and then the bounded changes.
   */
  async #applyTopics(): Promise<void> {
    const steps = this.#steps
    this.lacking = await checkTopics(steps, this.#start)
    while (!(await steps.take('clear_records', {})));
    await steps.walk('import_removals')
    await steps.walk('apply_topics')
  }

  async #cursor({ topic, name: consumer, bytes }: NamedRecord): Promise<void> {
    const steps = this.#steps
    const record = readingExport(() => decodeCursor(topic, bytes))
    if (record.report !== undefined) {
      const row = await rowOfReport(record.report, record.updatedAt)
      return await steps.add('import_records', 'projections', row, bytes.length)
    }
    const name = { topics: topic, consumer }
    const whole = await withInterruptedJobs(steps, name, record)
    await steps.add('import_cursors', 'rows', rowOfCursor(name, whole), bytes.length)
    for (const work of openWorkOf(name, whole)) await importDeliveries(steps, name, work)
  }
}
