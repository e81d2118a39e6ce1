/** Shows in one transaction that all resting workers of a log live; see rest.sql. */
import { absentQueryMs } from '@goethe/core/internal/basics'
import type { Database } from '../database/database.js'
import { instanceCallMs, instanceSilenceMs } from '../limits.js'
import type { CursorName } from '../operations/fields.js'

export class Heartbeat {
  readonly #database: Database
  readonly #resting = new Map<{ name: string; instance: string }, () => void>()
  #cancelTimer: (() => void) | undefined
  #isBeating = false

  constructor(database: Database) {
    this.#database = database
  }

  /** Calls `wake` if the worker must make a call of its own. Returns a function that removes the worker. */
  add({ topics, consumer }: CursorName, instance: string, wake: () => void): () => void {
    const worker = { name: `${topics}:${consumer}`, instance }
    this.#resting.set(worker, wake)
    this.#plan()
    return () => {
      this.#resting.delete(worker)
      if (this.#resting.size > 0) return
      this.#cancelTimer?.()
      this.#cancelTimer = undefined
    }
  }

  #plan(): void {
    if (this.#isBeating || this.#resting.size === 0) return
    // Processes that have started together would otherwise find each other's cursors locked each time.
    const delayMs = Math.round(instanceCallMs * (1 - Math.random() / 20))
    this.#cancelTimer ??= this.#database.realClock.setTimer(
      () => void this.#beat(),
      delayMs,
      'background',
    )
  }

  async #beat(): Promise<void> {
    this.#cancelTimer = undefined
    this.#isBeating = true
    const workers = [...this.#resting.keys()]
    const request = {
      workers,
      intervalMs: instanceCallMs,
      silenceMs: instanceSilenceMs,
      absenceMs: absentQueryMs,
    }
    // After a failure, the workers' own calls report it, or wait for its end.
    const wasEnough = await this.#database.change('heartbeat', request).catch(() => undefined)
    this.#isBeating = false
    for (const [index, worker] of workers.entries())
      if (!wasEnough?.[index]) this.#resting.get(worker)?.()
    this.#plan()
  }
}
