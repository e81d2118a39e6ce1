/**
 * Lets a write outlast a moment in which the process has too many open files, as in a burst of connections. A file
 * that could not be opened has changed nothing, but a failed write would stop the log until its next opening.
 */
import { closeSync, openSync } from 'node:fs'
import { devNull } from 'node:os'
import { setTimeout as delay } from 'node:timers/promises'
import { hasCode } from './files.js'

/** A new segment keeps three descriptors, and its opening needs one more for a moment. */
const count = 4

/** Others may take the spare descriptors first. The pauses add up to about 30 seconds. */
const attemptsMax = 300
const pauseMs = 100

export class SpareDescriptors {
  readonly #files: number[] = []
  #isClosed = false

  /** Opens as many as the process can have. */
  refill(): void {
    try {
      while (!this.#isClosed && this.#files.length < count) this.#files.push(openSync(devNull, 'r'))
    } catch {
      // The next write tries again.
    }
  }

  /** Repeats work that fails for lack of descriptors. The work must be safe to repeat. */
  async retry<Result>(work: () => Promise<Result>): Promise<Result> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await work()
      } catch (error) {
        if (!lacksDescriptors(error) || attempt === attemptsMax) throw error
        if (this.#files.length > 0) this.#release()
        else await delay(pauseMs)
      }
    }
  }

  close(): void {
    this.#isClosed = true
    this.#release()
  }

  #release(): void {
    for (const file of this.#files.splice(0)) closeSync(file)
  }
}

/** LevelDB has no code for that. */
function lacksDescriptors(error: unknown): boolean {
  return hasCode(error, 'EMFILE', 'ENFILE') || /Too many open files/.test((error as Error).message)
}
