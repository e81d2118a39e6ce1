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

/** How often LevelDB may fail although a descriptor is free just afterwards. */
const needlessMax = 3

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
    for (let attempt = 1, needless = 0; ; attempt++) {
      try {
        return await work()
      } catch (error) {
        if (!lacksDescriptors(error) || attempt === attemptsMax) throw error
        // After a failed compaction, LevelDB repeats that error for ever.
        if (isOfLevelDb(error) && canOpen() && ++needless > needlessMax) throw error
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

function lacksDescriptors(error: unknown): boolean {
  return hasCode(error, 'EMFILE', 'ENFILE') || isOfLevelDb(error)
}

function isOfLevelDb(error: unknown): boolean {
  return hasCode(error, 'LEVEL_IO_ERROR') && /Too many open files/.test((error as Error).message)
}

function canOpen(): boolean {
  try {
    closeSync(openSync(devNull, 'r'))
    return true
  } catch {
    return false
  }
}
