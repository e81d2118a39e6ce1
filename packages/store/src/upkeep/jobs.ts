/** Runs the background jobs of a store with the runner of core, and warns of their failures. */
import { clearTimeout, setTimeout } from 'node:timers'
import { type Clock, type GoetheError, systemClock } from '@goethe/core'
import { BackgroundJob } from '@goethe/core/internal/level'
import type { StoreParts } from '../store-parts.js'
import { warnOfFailure } from '../system/failure-warning.js'

/** A program's fake timers replace the global `setTimeout`, and must not stop the store. */
const clock: Clock = {
  ...systemClock(),
  setTimer(callback, delayMs) {
    const timer = setTimeout(callback, delayMs).unref()
    return () => clearTimeout(timer)
  },
}

export class Jobs {
  readonly #parts: StoreParts
  readonly #all: BackgroundJob[] = []

  constructor(parts: StoreParts) {
    this.#parts = parts
  }

  /** `name` completes "The store could not". A job warns once of a lasting failure, and not after the writer's. */
  add(name: string, work: () => Promise<unknown>): BackgroundJob {
    const onError = (error: GoetheError): void =>
      this.warn(name, error.code === 'GOETHE_INTERNAL' ? (error.cause ?? error) : error)
    const job = new BackgroundJob({ clock, committer: this.#parts.writer, onError }, async () => {
      // The writer begins jobs in the middle of a write.
      await Promise.resolve()
      await work()
    })
    this.#all.push(job)
    return job
  }

  /** Warns of a failure, unless it follows from one that the writer has reported. */
  warn(name: string, error: unknown): void {
    const { directory, writer } = this.#parts
    if (directory.look() && writer.failure === undefined)
      warnOfFailure(name, directory.path, directory.explain(error))
  }

  /** Begins no more runs, and resolves when the last one has ended. */
  async close(): Promise<void> {
    await Promise.all(this.#all.map((job) => job.close()))
  }
}
