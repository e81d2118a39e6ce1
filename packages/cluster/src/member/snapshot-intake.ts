import type { AppliedStore } from '../applied-store.js'
import type { Journal } from '../journal/journal.js'
import type { Input } from '../replica/input.js'
import type { Position } from '../replica/position.js'
import type { SnapshotSource } from './snapshot-source.js'
import type { StoreDirectory } from './store-directory.js'

interface SnapshotIntakeOptions {
  readonly snapshots: SnapshotSource
  readonly stores: StoreDirectory
  readonly journal: Journal
  /**
   * A snapshot is about to replace the store. Once this has resolved, nobody may read the old one.
   */
  onReplace(): Promise<void>
  /** This store replaces the old one from now on. */
  onReplaced(store: AppliedStore): void
}

/** Fetches a snapshot of the leader's store, and replaces the own store and journal with it. */
export class SnapshotIntake {
  readonly #options: SnapshotIntakeOptions
  readonly #fetching = new AbortController()

  constructor(options: SnapshotIntakeOptions) {
    this.#options = options
  }

  async fetch(from: string, epoch: number): Promise<Input> {
    const { snapshots, stores } = this.#options
    try {
      const incoming = await stores.receive(snapshots.fetch(from, epoch, this.#fetching.signal))
      return { type: 'snapshot-fetched', ...incoming }
    } catch {
      // The replica asks for another snapshot. The leader's status shows what prevents it.
      return { type: 'snapshot-failed' }
    }
  }

  /** Rejects if the disk fails. Then only opening the files again shows what is there. */
  async install(place: Position): Promise<void> {
    const { stores, journal, onReplace, onReplaced } = this.#options
    await onReplace()
    await journal.reset(place, async () => {
      await stores.replace()
      return stores.current.root
    })
    await stores.settle()
    onReplaced(stores.current)
  }

  /** Cancels the transfer that is under way. */
  end(reason: Error): void {
    this.#fetching.abort(reason)
  }
}
