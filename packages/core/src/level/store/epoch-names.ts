/**
 * An epoch is the term of one leader of a cluster, and an LSN numbers an entry of its journal. A copy of a cluster's
 * disks goes on with the same epochs and entry numbers. So each leader gives its epoch a random name in the replicated
 * store, and the links of the chain that it uploads to the bucket carry that name. Two journals with the same name
 * agree up to the earlier of their ends of that epoch.
 */
import { epochNamesMax } from '../../contract/limits.js'
import { bytesOfText, textOfBytes } from '../../contract/text/utf8.js'
import type { LeaderJournal } from './cluster-copy.js'

declare const crypto: { getRandomValues(bytes: Uint8Array): Uint8Array }

export interface EpochName {
  readonly name: string
  readonly epoch: number
  /** The last applied entry when the leader proposed the name. */
  readonly afterLsn: number
  /** The epoch has no later entry. The next name adds this. */
  readonly endLsn?: number | undefined
}

export const epochNamesKey = '!bucket!epochs'
const nameBytes = 12

export class EpochNames {
  /** The committed names, oldest first, as of the last `load` or `nameOwn`. */
  all: readonly EpochName[] = []
  readonly #journal: LeaderJournal
  #naming: Promise<void> | undefined
  #proposedAfterLsn = Infinity

  constructor(journal: LeaderJournal) {
    this.#journal = journal
  }

  async load(): Promise<void> {
    const value = await this.#journal.get(bytesOfText(epochNamesKey))
    const stored = value && (JSON.parse(textOfBytes(value, 0, value.length)) as Stored)
    // A leader of release 98bba52 copies the key like any other, so it may come from another cluster.
    if (!this.hasOwn) this.all = stored?.cluster === this.#journal.clusterId ? stored.names : []
  }

  get hasOwn(): boolean {
    return this.all.at(-1)?.epoch === this.#journal.epoch
  }

  /** True if entries were applied while the name is on its way. Links must not tell of them without it. */
  get isOvertaken(): boolean {
    return this.#journal.applied().lsn > this.#proposedAfterLsn
  }

  /**
   * For a leader without a bucket. The last name gets its end before the journal forgets that. Never rejects.
   */
  async continueIfNamed(): Promise<void> {
    if (this.hasOwn) return
    await this.load().catch(() => undefined)
    if (this.all.length > 0) await this.nameOwn()
  }

  /** Never rejects, because a leader that cannot write still ships. The next call then tries again. */
  nameOwn(): Promise<void> {
    return (this.#naming ??= this.#write().catch(() => void (this.#naming = undefined)))
  }

  async #write(): Promise<void> {
    const journal = this.#journal
    await this.load()
    if (this.hasOwn) return
    const { epoch, clusterId: cluster } = journal
    const earlier = this.all.filter((one) => one.epoch < epoch).slice(1 - epochNamesMax)
    const name = crypto.getRandomValues(new Uint8Array(nameBytes)).toHex()
    const afterLsn = journal.applied().lsn
    const names = [
      ...earlier.map((one) => ({ ...one, endLsn: one.endLsn ?? endOf(journal, one.epoch) })),
      { name, epoch, afterLsn },
    ]
    const value = bytesOfText(JSON.stringify({ cluster, names } satisfies Stored))
    this.#proposedAfterLsn = afterLsn
    try {
      await journal.write([{ type: 'put', key: bytesOfText(epochNamesKey), value }])
      this.all = names
    } finally {
      this.#proposedAfterLsn = Infinity
    }
  }
}

interface Stored {
  readonly cluster: string
  readonly names: readonly EpochName[]
}

/** The last entry of an earlier epoch. If the journal no longer has it, the last entry before the journal. */
function endOf(journal: LeaderJournal, epoch: number): number {
  let [low, high] = [journal.base().lsn, journal.applied().lsn]
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (journal.epochAt(middle) <= epoch) low = middle
    else high = middle - 1
  }
  return low
}
