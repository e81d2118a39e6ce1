/** The work that a process does for the log in the background. It never keeps the process alive. */
import { warn } from '@goethe/core/internal/warnings'
import { reportFailure } from './background-failures.js'
import type { LogContext } from './context.js'
import { schemaVersion } from './database/versions.js'
import { answerKeptMs } from './limits.js'
import { releaseTrimmedJobs } from './removal/trimmed-jobs.js'

const tidyIntervalMs = 60_000

/**
 * Looks again at an outdated schema, gives pending events their ids, deletes old answers and marks, continues the erasures
 * of processes that have died, releases the jobs of trimmed events, and repairs floors. It runs each minute, and for short-lived processes after an append
 * that finds old answers.
 */
export class Tidying {
  readonly #context: LogContext
  readonly #continueErasures: () => Promise<void>
  #cancelTimer: (() => void) | undefined
  #running: Promise<void> | undefined

  constructor(context: LogContext, continueErasures: () => Promise<void>) {
    this.#context = context
    this.#continueErasures = continueErasures
    this.#plan()
    context.lifecycle.onClose(() => this.#cancelTimer?.())
  }

  /** Never rejects. */
  run(): Promise<void> {
    return (this.#running ??= this.#tidy().finally(() => (this.#running = undefined)))
  }

  #plan(): void {
    const begin = (): void => {
      this.#plan()
      void this.run()
    }
    this.#cancelTimer = this.#context.database.realClock.setTimer(
      begin,
      tidyIntervalMs,
      'background',
    )
  }

  async #tidy(): Promise<void> {
    const { database } = this.#context
    try {
      if (database.schemaVersion < schemaVersion) await database.reviewSchema()
      await database.catchUp()
      // Only one process a minute gets true.
      const hasTidied = await database.change('tidy', { answerMs: answerKeptMs })
      await this.#continueErasures()
      if (!hasTidied) return
      // This rejects if somebody has loaded a dump over the log since its opening.
      await database.ask('describe_log')
      await releaseTrimmedJobs(this.#context)
      for (const name of await database.ask('unsound_cursors')) {
        await database.change('repair_floors', name)
        warn(
          'GOETHE_QUEUE_REPAIRED',
          `The consumer '${name.consumer}' of '${name.topics}' had jobs that its workers could not find, and the log has repaired that. ` +
            "Unless somebody has restored or edited some of the log's tables, please report this bug in Goethe.",
          { scope: this },
        )
      }
    } catch (error) {
      await reportFailure(this.#context, error)
    }
  }
}
