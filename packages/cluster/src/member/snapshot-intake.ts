import type { Clock } from '@goethe/core'
import { pause } from '@goethe/core/internal/api'
import { doubledMs } from '@goethe/core/internal/support'
import type { AppliedStore } from '../applied-store.js'
import type { Journal } from '../journal/journal.js'
import type { Input } from '../replica/input.js'
import type { JournalPosition } from '../replica/position.js'
import type { SnapshotSource } from '../snapshot-source.js'
import type { StoreDirectory } from './store-directory.js'

interface SnapshotIntakeOptions {
  readonly snapshots: SnapshotSource
  readonly stores: StoreDirectory
  readonly journal: Journal
  readonly clock: Clock
  /** Rejects if a snapshot must not replace the store. */
  check(snapshot: AppliedStore, signal: AbortSignal): Promise<void>
  /** Tells the replica's state machine the outcome of a transfer. It decides whether `install` follows. */
  input(input: Input): void
  /**
   * A snapshot is about to replace the store. Once this has resolved, nobody may read the old one.
   */
  onReplace(): Promise<void>
  /** This store replaces the old one from now on. */
  onReplaced(store: AppliedStore): void
}

/** The pause after a failure, which doubles with each one: an attempt may read the leader's whole store. */
const retryMs = 100
const retryMsMax = 30_000

/** Fetches a snapshot of the leader's store, and replaces the own store and journal with it. */
export class SnapshotIntake {
  readonly #options: SnapshotIntakeOptions
  #fetching = new AbortController()
  #fetched: Promise<void> = Promise.resolve()
  #failures: { readonly epoch: number; readonly count: number; readonly reason: string } | undefined

  constructor(options: SnapshotIntakeOptions) {
    this.#options = options
  }

  /** Why the last snapshot has failed, as a clause. */
  get failure(): string | undefined {
    return this.#failures?.reason
  }

  /** The member needs no snapshot any more. */
  forgetFailures(): void {
    this.#failures = undefined
  }

  /** Cancels an earlier transfer, which writes to the same folder. Never rejects. */
  fetch(from: string, epoch: number): Promise<void> {
    this.#fetching.abort()
    this.#fetching = new AbortController()
    const { signal } = this.#fetching
    this.#fetched = this.#fetched.then(async () => {
      const result = await this.#fetch(from, epoch, signal)
      if (!signal.aborted) this.#options.input(result)
    })
    return this.#fetched
  }

  async #fetch(from: string, epoch: number, signal: AbortSignal): Promise<Input> {
    const { snapshots, stores, clock, check } = this.#options
    const count = this.#failures?.epoch === epoch ? this.#failures.count : 0
    if (count > 0)
      await pause(clock, doubledMs(count - 1, retryMs, retryMsMax), signal, 'background')
    try {
      signal.throwIfAborted()
      const incoming = await stores.receive(snapshots.fetch(from, epoch, signal), {
        check: (snapshot) => check(snapshot, signal),
      })
      this.forgetFailures()
      return { type: 'snapshot-fetched', ...incoming }
    } catch (error) {
      const reason = `its snapshot from ${from} has failed: ${(error as Error).message}`
      if (!signal.aborted) this.#failures = { epoch, count: count + 1, reason }
      return { type: 'snapshot-failed' }
    }
  }

  /** Rejects if the disk fails. Then only opening the files again shows what is there. */
  async install(position: JournalPosition): Promise<void> {
    const { stores, journal, onReplace, onReplaced } = this.#options
    await onReplace()
    await journal.reset(position, async () => {
      await stores.replace()
      return stores.current.root
    })
    // This makes it durable that the journal now begins after the snapshot.
    await stores.settle()
    onReplaced(stores.current)
  }

  /** Cancels the transfer that is under way. */
  end(reason: Error): void {
    this.#fetching.abort(reason)
  }
}
