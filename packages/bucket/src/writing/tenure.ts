/**
 * Has reads and writes wait while a writer cannot be sure that it still is the writer. That happens after a stall,
 * until `Doorkeeper` has polled the bucket again. It also happens while the writer *rests*: it has released the bucket
 * because the program seemed to end.
 */
import { Serial } from '@goethe/core/internal/support'
import type { BucketSettings } from '../options.js'
import type { ChainWriter } from './chain-writer.js'
import type { Doorkeeper } from './doorkeeper.js'

export interface TenureHost {
  /** Takes a release back. */
  resume(): Promise<void>
  /** Runs the work, and stops the writer if that rejects with GOETHE_FENCED. */
  guarded(work: () => Promise<void>): Promise<void>
}

export class Tenure {
  readonly #settings: BucketSettings
  readonly #chain: ChainWriter
  readonly #doorkeeper: Doorkeeper
  readonly #host: TenureHost
  readonly #checks = new Serial()
  #nextCheck: Promise<void> | undefined
  /** From `rest` until the writer has taken its release back. */
  #resting: { resumed?: Promise<void> } | undefined

  constructor(
    settings: BucketSettings,
    chain: ChainWriter,
    doorkeeper: Doorkeeper,
    host: TenureHost,
  ) {
    this.#settings = settings
    this.#chain = chain
    this.#doorkeeper = doorkeeper
    this.#host = host
  }

  get isResting(): boolean {
    return this.#resting !== undefined && this.#resting.resumed === undefined
  }

  /** Releases the bucket until the next write, or until the process turns out to go on. */
  async rest(release: () => Promise<void>): Promise<void> {
    const { bucket, knockMs } = this.#settings
    const resting = (this.#resting = {})
    const resume = (): void => void (this.#resting === resting && this.#resume())
    await release().finally(() => bucket.clock.setTimer(resume, knockMs, 'background'))
  }

  /**
   * Returns undefined unless the writer may have been replaced without a chance to notice. The promise never
   * rejects, because an outage must not stop the writes.
   */
  beforeWrite(): Promise<void> | undefined {
    if (this.#resting !== undefined) return this.#resume()
    // With `durability: 'bucket'` each write is uploaded first, and that fails if there is a successor.
    if (this.#chain.acknowledges) return undefined
    return this.#doorkeeper.hasStalled ? this.#look() : undefined
  }

  /** A writer that acknowledges writes during an outage answers reads then too. Any other one needs proof. */
  async beforeRead(): Promise<void> {
    if (this.#chain.acknowledges) await this.#settings.bucket.awaited(() => this.#check())
    else if (this.#resting !== undefined) await this.#resume()
    else if (this.#doorkeeper.isUnsure) await this.#look()
  }

  #look(): Promise<void> {
    return this.#settings.bucket.awaited(() => this.#doorkeeper.makeSure())
  }

  #resume(): Promise<void> {
    const resting = this.#resting!
    return (resting.resumed ??= this.#settings.bucket
      .awaited(() => this.#host.resume())
      .catch(() => undefined)
      .finally(() => this.#resting === resting && (this.#resting = undefined)))
  }

  /** Calls that arrive during a check share the next one. */
  #check(): Promise<void> {
    return (this.#nextCheck ??= this.#checks.run(() => {
      this.#nextCheck = undefined
      return this.#host.guarded(() => this.#chain.checkTurn())
    }))
  }
}
