/**
 * The disk of one member: a journal, a few facts, and the applied state of the store.
 *
 * The writer sees a write at once, but the write is safe only some time later. A crash loses
 * everything from some point on that was not safe, perhaps from the middle of a write.
 */
import { type DurableFacts, noFacts } from '../src/replica/durable-facts.js'
import type { JournalEntry } from '../src/replica/messages.js'
import type { RestoredState } from '../src/replica/options.js'
import { type JournalPosition, origin } from '../src/replica/position.js'
import type { Random } from './random.js'

export type Write =
  | { readonly type: 'append'; readonly entries: readonly JournalEntry[] }
  | { readonly type: 'truncate'; readonly lsn: number }

export class SimulatedDisk {
  /** How many times longer writes take. */
  slowness = 1
  /** The same for the facts, which are in a file of their own. */
  factsSlowness = 1
  /** The next write fails. */
  failing = false
  /** A write failed: nothing becomes safe any more until the disk is opened again. */
  broken = false
  /**
   * The contents fail their checksums, so that the member cannot start. Only an empty disk helps.
   */
  damaged = false
  facts: DurableFacts = noFacts
  appliedLsn = 0
  /** The last applied entry that would survive a power loss. */
  flushedLsn = 0
  /** When the last planned write will be done. Writes are done in order. */
  busyUntilMs = 0
  factsBusyUntilMs = 0
  #base: JournalPosition = origin
  #safe: JournalEntry[] = []
  #seen: JournalEntry[] = []
  /** The journal before the last trims, which only the next write makes safe. */
  #untrimmed: { base: JournalPosition; safe: JournalEntry[] } | undefined
  #writes: Write[] = []
  #factsWritten: DurableFacts[] = []

  constructor(readonly storeId: string) {}

  get base(): JournalPosition {
    return this.#base
  }

  get safeLsn(): number {
    return this.#base.lsn + this.#safe.length
  }

  /** An entry as the writer sees it, safe or not. */
  entry(lsn: number): JournalEntry | undefined {
    return this.#seen[lsn - this.#base.lsn - 1]
  }

  /** An entry that survives a power loss. */
  safeEntry(lsn: number): JournalEntry | undefined {
    return this.#safe[lsn - this.#base.lsn - 1]
  }

  /** Begins a write. The returned function completes it. */
  write(write: Write): () => void {
    this.#writes.push(write)
    this.#seen = this.#after(this.#seen, write)
    return () => {
      // A snapshot may have replaced the journal in the meantime.
      if (this.#writes[0] === write) this.#written()
    }
  }

  writeFacts(facts: DurableFacts): void {
    this.#factsWritten.push(facts)
  }

  factsWritten(): void {
    this.facts = this.#factsWritten.shift()!
  }

  trim(lsn: number): void {
    const end = Math.min(lsn, this.safeLsn)
    if (end <= this.#base.lsn) return
    this.#untrimmed ??= { base: this.#base, safe: this.#safe }
    const base = { lsn: end, epoch: this.safeEntry(end)!.epoch }
    this.#safe = this.#safe.slice(end - this.#base.lsn)
    this.#seen = this.#seen.slice(end - this.#base.lsn)
    this.#base = base
  }

  /** A snapshot replaces everything. */
  install(base: JournalPosition): void {
    this.#base = base
    this.#untrimmed = undefined
    this.#safe = []
    this.#seen = []
    this.#writes = []
    this.appliedLsn = base.lsn
    this.flushedLsn = base.lsn
  }

  /** A power loss: of the writes that were not safe, only the first ones survive. */
  crash(random: Random): void {
    let surviving = random.below(this.#writes.length + 1)
    while (surviving-- > 0) this.#written()
    this.#base = this.#untrimmed?.base ?? this.#base
    this.#safe = this.#untrimmed?.safe ?? this.#safe
    this.#untrimmed = undefined
    const torn = this.#writes[0]
    if (torn?.type === 'append') {
      const entries = torn.entries.slice(0, random.below(torn.entries.length))
      this.#safe = this.#after(this.#safe, { type: 'append', entries })
    }
    let facts = random.below(this.#factsWritten.length + 1)
    while (facts-- > 0) this.factsWritten()
    this.#writes = []
    this.#factsWritten = []
    this.#seen = [...this.#safe]
    this.appliedLsn = this.flushedLsn + random.below(this.appliedLsn - this.flushedLsn + 1)
    this.flushedLsn = this.appliedLsn
    this.failing = false
    this.broken = false
  }

  /**
   * Safe entries from `lsn` on are gone, and so is what was applied of them: the disk had lied, or
   * somebody put back an older copy.
   */
  lose(lsn: number): void {
    this.#safe = this.#safe.slice(0, lsn - 1 - this.#base.lsn)
    this.#seen = [...this.#safe]
    this.appliedLsn = Math.min(this.appliedLsn, lsn - 1)
    this.flushedLsn = this.appliedLsn
  }

  /** Returns what a member finds when it opens the disk. */
  restore(): RestoredState {
    const ends: JournalPosition[] = []
    for (const { lsn, epoch } of this.#safe) {
      if (ends.at(-1)?.epoch === epoch) ends.pop()
      ends.push({ lsn, epoch })
    }
    const journal = { base: this.#base, ends, sizes: this.#safe }
    return { facts: this.facts, journal, appliedLsn: this.appliedLsn }
  }

  /** The oldest write is done. */
  #written(): void {
    this.#untrimmed = undefined
    this.#safe = this.#after(this.#safe, this.#writes.shift()!)
  }

  #after(entries: JournalEntry[], write: Write): JournalEntry[] {
    if (write.type === 'truncate') return entries.slice(0, Math.max(0, write.lsn - this.#base.lsn))
    entries.push(...write.entries)
    return entries
  }
}
