/** Counts the reads in progress. LevelDB keeps old values, and their files, for as long as a read sees them. */
import type { DatabaseSnapshot } from './database.js'

/** The reads that began between two calls of `ended`. */
export class ReadGeneration {
  open = 0
  onEmpty: (() => void) | undefined

  /** Call this once for each `begin`. */
  end(): void {
    if (--this.open === 0) this.onEmpty?.()
  }
}

export class OpenReads {
  #current = new ReadGeneration()
  #earlier: Promise<unknown> = Promise.resolve()
  /** Number of open snapshots. An export or a verification has one for as long as its caller likes. */
  snapshots = 0

  begin(): ReadGeneration {
    this.#current.open++
    return this.#current
  }

  /** Counts a snapshot until it is closed. The database accepts only its own object, so this changes it. */
  watch(snapshot: DatabaseSnapshot): DatabaseSnapshot {
    const read = this.begin()
    const close = snapshot.close.bind(snapshot)
    this.snapshots++
    snapshot.close = () => {
      snapshot.close = close
      this.snapshots--
      return close().finally(() => read.end())
    }
    return snapshot
  }

  /** Resolves when all reads have ended that began before this call. */
  async ended(): Promise<void> {
    const generation = this.#current
    if (generation.open > 0) {
      this.#current = new ReadGeneration()
      const empty = new Promise<void>((resolve) => {
        generation.onEmpty = resolve
      })
      this.#earlier = this.#earlier.then(() => empty)
    }
    await this.#earlier
  }
}
