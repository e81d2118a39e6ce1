/** The plugin that exports, imports and verifies a log. It has no background work. `repair/` works on a closed log. */
import { withJson } from '../../../contract/api/result-json.js'
import type {
  ByteSink,
  ExportOptions,
  ImportOptions,
  TransferResult,
  VerifyOptions,
  VerifyStep,
} from '../../../contract/api/upkeep-api.js'
import { checkOptions, checkSignal } from '../../../contract/arguments/arguments.js'
import type { PlainLog } from '../../plain-log.js'
import type { Remover } from '../removal/remover.js'
import type { Schedule } from '../schedule/schedule.js'
import { exportLog } from './transfer/export-log.js'
import { type ImportContext, importLog } from './transfer/import-log.js'
import { verifyLog } from './verify/verify.js'

export class Backup {
  readonly #log: PlainLog
  readonly #logId: string
  readonly #remover: Remover
  readonly #schedule: Schedule

  /** An incremental backup repeats the removals of its source, and brings scheduled events. */
  constructor(log: PlainLog, logId: string, remover: Remover, schedule: Schedule) {
    this.#log = log
    this.#logId = logId
    this.#remover = remover
    this.#schedule = schedule
  }

  verify(options: VerifyOptions): AsyncIterableIterator<VerifyStep> {
    this.#log.writing.access.assertOpen()
    checkOptions(options, ['signal'])
    checkSignal(options.signal)
    const { store, format, intervalNs } = this.#log.state
    return verifyLog(store, format, intervalNs, options.signal)
  }

  async exportTo(sink: ByteSink, options: ExportOptions): Promise<TransferResult> {
    this.#log.writing.access.assertOpen()
    const { store, format, history, lastId } = this.#log.state
    const exported = { logId: this.#logId, lastId, format, history, holds: this.#remover.context }
    return withJson(await exportLog(store, exported, sink, options))
  }

  async importFrom(
    source: AsyncIterable<Uint8Array>,
    options: ImportOptions,
  ): Promise<TransferResult> {
    const { writing, lifecycle } = this.#log
    const run = (): Promise<TransferResult> => importLog(this.#importContext(), source, options)
    try {
      return withJson(
        await writing.access.whileImporting(() => this.#remover.retention.around(run)),
      )
    } finally {
      // The import may have brought the first scheduled events.
      if (lifecycle.isStarted) this.#schedule.start()
    }
  }

  #importContext(): ImportContext {
    const { store, format, history, states, intervalNs, time, lastId } = this.#log.state
    const { access, committer, spans, cursors } = this.#log.writing
    return {
      store,
      format,
      history,
      spans,
      states,
      committer,
      intervalNs,
      lastId,
      time,
      imported: () => access.imported,
      onProgress: (imported) => {
        access.imported = imported
      },
      trim: this.#remover.context,
      onCursors: () => {
        cursors.reload()
        this.#schedule.conditions.clear()
      },
    }
  }
}
