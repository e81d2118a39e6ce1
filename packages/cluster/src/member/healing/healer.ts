/**
 * Heals a store that is damaged but works. The member stays in the cluster, because the rest of its copy may be
 * the last good one, and meanwhile fetches the store of any other member (rule 13).
 *
 * The copy is 'fetching' while it arrives and catches up with the own journal. Once it is 'ready', the listener reopens
 * the member, and `close` swaps the stores on the way. A failure leads back to 'idle'. The rules are in
 * docs/internals/replication.md.
 */
import { type Clock, GoetheError } from '@goethe/core'
import { pause } from '@goethe/core/internal/api'
import { doubledMs } from '@goethe/core/internal/support'
import type { MemberView } from '../../gossip/membership-view.js'
import type { ReplicaStatus } from '../../replica/status.js'
import type { MemberStorage } from '../member-storage.js'
import type { HealingListener } from '../replica-listener.js'
import type { SnapshotChunk, SnapshotSource } from '../../snapshot-source.js'
import { adoptCopy, advanceCopy } from './healed-copy.js'

interface HealerOptions {
  readonly storage: MemberStorage
  readonly snapshots: SnapshotSource
  readonly listener: HealingListener
  readonly clock: Clock
  status(): ReplicaStatus
  members(): readonly MemberView[]
  /** Why the disk has too little room, as a clause; undefined if it has enough. */
  shortOfRoom(): string | undefined
}

/** The pause after a failure, which doubles with each one: an attempt may copy a whole store. */
const retryMs = 500
const retryMsMax = 600_000

export class Healer {
  readonly #options: HealerOptions
  readonly #ending = new AbortController()
  #state: 'idle' | 'fetching' | 'ready' = 'idle'
  #attempt: Promise<void> | undefined
  #failures = 0
  #progress: string | undefined

  constructor(options: HealerOptions) {
    this.#options = options
  }

  /** How the healing goes, as a clause. */
  get progress(): string | undefined {
    return this.#progress
  }

  /** Whether the copy needs the entries that the journal has now. */
  get needsEntries(): boolean {
    return this.#state !== 'idle'
  }

  /** Begins an attempt if one is due. Call it periodically. */
  continue(): void {
    if (this.#attempt !== undefined || this.#state === 'ready' || this.#ending.signal.aborted)
      return
    if (this.#options.storage.stores.current.damage === undefined) return
    const sources = this.#sources()
    const shortage = this.#options.shortOfRoom()
    if (sources.length === 0) {
      this.#progress =
        'it heals once another member is in sync; if none is left, `goethe repair` saves what is intact'
    } else if (shortage !== undefined) {
      this.#progress = `it heals once there is room for a second copy of the log, but ${shortage}`
    } else {
      this.#attempt = this.#heal(sources[this.#failures % sources.length]!).finally(() => {
        this.#attempt = undefined
      })
    }
  }

  /** Cancels the attempt, or replaces the store if a copy is ready. The replica must have ended. */
  async close(): Promise<void> {
    this.#ending.abort()
    await this.#attempt
    if (this.#state === 'ready') await adoptCopy(this.#options.storage)
  }

  /** The other in-sync members. Damaged ones come last: their damage may be in bytes that nobody needs. */
  #sources(): string[] {
    const { inSync } = this.#options.status()
    return this.#options
      .members()
      .filter(({ self, suspected }) => !self && !suspected)
      .filter(({ storeId }) => inSync.some((store) => store.storeId === storeId))
      .toSorted((one, other) => Number(!!one.report.isDamaged) - Number(!!other.report.isDamaged))
      .map(({ member }) => member)
  }

  async #heal(from: string): Promise<void> {
    const { storage, listener, clock } = this.#options
    const { signal } = this.#ending
    this.#state = 'fetching'
    this.#progress = `it fetches a copy from ${from}`
    try {
      await storage.stores.receive(this.#fetch(from), {
        folder: 'healed',
        check: ({ level }) => listener.check(level, signal),
      })
      await advanceCopy(storage)
      this.#state = 'ready'
      if (!signal.aborted) listener.reopen()
    } catch (error) {
      this.#state = 'idle'
      this.#progress = `it will try again to heal, because the copy from ${from} has failed: ${(error as Error).message}`
      await storage.stores.discard('healed').catch(() => undefined)
      await pause(clock, doubledMs(this.#failures++, retryMs, retryMsMax), signal, 'background')
    }
  }

  /** Ends at the reserve of the disk, which the working store needs. */
  async *#fetch(from: string): AsyncGenerator<SnapshotChunk> {
    const { snapshots, status, shortOfRoom } = this.#options
    for await (const chunk of snapshots.fetch(from, status().epoch, this.#ending.signal)) {
      const shortage = shortOfRoom()
      if (shortage !== undefined) throw new GoetheError('GOETHE_LIMIT', shortage)
      yield chunk
    }
  }
}
