/**
 * The truth as seen from outside: every entry that any member ever took for committed. The
 * invariants of the design (a to i) are checked against it.
 */
import type { Effect } from '../src/replica/effect.js'
import type { JournalEntry } from '../src/replica/messages.js'
import type { ClusterRecord, MemberStore } from '../src/record.js'
import type { AppendPayload, CursorPayload, Payload } from './payload.js'
import type { SimulatedDisk } from './simulated-disk.js'
import { check } from './violation.js'

export class Ledger {
  // Entry n is at index n - 1.
  #entries: JournalEntry[] = []
  readonly #leaders = new Map<number, string>()
  readonly #refused = new Set<number>()
  readonly #attempts = new Map<number, Payload>()
  readonly #producerSequences = new Map<number, AppendPayload[]>()
  /** For each topic, the lsns of its events, in order. */
  readonly #topicEntries = new Map<number, number[]>()
  readonly #cursors = new Map<number, number>()
  /** The numbers of all events; no two events have the same one. */
  readonly #numbers = new Set<number>()
  #lastId = 0
  #acceptedLsn = 0
  #acknowledged = 0

  /**
   * `diskOf` returns the disk of a store, or undefined if it was emptied. `record` returns the
   * coordinator's record. `mayLackLsn` returns the last entry that a store may lack because nobody
   * can know yet that it lost entries.
   */
  constructor(
    private readonly diskOf: (storeId: string) => SimulatedDisk | undefined,
    private readonly record: () => ClusterRecord | undefined,
    private readonly mayLackLsn: (storeId: string) => number,
  ) {}

  get lastLsn(): number {
    return this.#entries.length
  }

  /** The newest entry that was acknowledged to anybody. */
  get acceptedLsn(): number {
    return this.#acceptedLsn
  }

  get acknowledged(): number {
    return this.#acknowledged
  }

  entry(lsn: number): JournalEntry {
    return this.#entries[lsn - 1]!
  }

  /** Invariant a: an epoch never has more than one leader. */
  leads(epoch: number, incarnation: string): void {
    const leader = this.#leaders.get(epoch) ?? incarnation
    this.#leaders.set(epoch, leader)
    check(leader === incarnation, 'a', () => `epoch ${epoch} has two leaders`)
  }

  /**
   * Called when a member applies an entry, or is about to. Invariants b and c: the member has the
   * entry, and it is the same that all others have at this lsn.
   */
  committed(member: string, lsn: number, entry: JournalEntry | undefined): void {
    check(entry !== undefined, 'b', () => `${member} is to apply ${lsn}, which it does not have`)
    const known = this.#entries[lsn - 1]
    if (known === undefined) return this.#add(member, lsn, entry!)
    check(
      known.epoch === entry!.epoch && known.payload === entry!.payload,
      'c',
      () => `${member} applies ${described(entry!)}, others applied ${described(known)}`,
    )
  }

  /** Invariant g: every store in the in-sync set has all committed entries safely on its disk. */
  checkSet(from = 1): void {
    const record = this.record()
    if (record === undefined || this.lastLsn === 0) return
    for (const store of record.inSync) {
      const disk = this.diskOf(store.storeId)
      const mayLackLsn = this.mayLackLsn(store.storeId)
      const first = Math.max(from, (disk?.base.lsn ?? 0) + 1, mayLackLsn + 1)
      if (disk !== undefined) this.#checkHolds(store, disk, first)
    }
  }

  /** Whether a disk has all committed entries. */
  isWhole(disk: SimulatedDisk): boolean {
    return this.#firstMissing(disk, disk.base.lsn + 1) === undefined
  }

  refused(attempt: number): void {
    this.#refused.add(attempt)
    check(!this.#attempts.has(attempt), 'e', () => `write ${attempt} was refused, but is stored`)
  }

  /** Invariant d: an acknowledged append is stored, with the id that the client was told. */
  accepted(producer: number, producerSequence: number, told: Payload): void {
    const payload = this.#producerSequences.get(producer)?.[producerSequence - 1]
    check(
      payload !== undefined && payload === told,
      'd',
      () => `${producer}/${producerSequence} was acknowledged, but another one is stored`,
    )
    this.#acknowledged += 1
  }

  /** Invariant i: a condition prevents an append only if there is such an event. */
  conflicted(number: number): void {
    check(this.#numbers.has(number), 'i', () => `${number} was refused, but no event has it`)
  }

  /** The committed position of a consumer. */
  cursor(consumer: number): number {
    return this.#cursors.get(consumer) ?? 0
  }

  /** Invariant d: an acknowledged commit of a position is stored. */
  cursorCommitted(consumer: number, topicSequence: number): void {
    check(
      this.cursor(consumer) >= topicSequence,
      'd',
      () => `consumer ${consumer} was told ${topicSequence}, stored is ${this.cursor(consumer)}`,
    )
  }

  /** How many events a reader finds after `sequence` at a member that has applied `appliedLsn`. */
  read(topic: number, sequence: number, appliedLsn: number): number {
    const entries = this.#topicEntries.get(topic) ?? []
    let end = sequence
    while (end < entries.length && entries[end]! <= appliedLsn) end += 1
    return end - sequence
  }

  /**
   * An operator accepts that a store leads that may lack entries. The entries that it lacks are
   * lost. Those that are left must satisfy the invariants as before. Returns how many are left.
   */
  rewind(disk: SimulatedDisk): number {
    const missing = this.#firstMissing(disk, disk.base.lsn + 1)
    const entries = missing === undefined ? this.#entries : this.#entries.slice(0, missing.lsn - 1)
    for (const each of [
      this.#attempts,
      this.#producerSequences,
      this.#topicEntries,
      this.#cursors,
      this.#numbers,
    ]) {
      each.clear()
    }
    this.#lastId = 0
    this.#entries = []
    for (const entry of entries) this.#take(entry)
    this.#acceptedLsn = Math.min(this.#acceptedLsn, this.lastLsn)
    return this.lastLsn
  }

  acceptedEntry({ lsn }: Extract<Effect, { type: 'accept' }>): void {
    check(lsn <= this.lastLsn, 'd', () => `entry ${lsn} was acknowledged before it was committed`)
    this.#acceptedLsn = Math.max(this.#acceptedLsn, lsn)
  }

  /** Invariant d: a linearizable read sees everything that was acknowledged before it began. */
  confirmed(lsn: number, acceptedLsnBefore: number): void {
    check(
      lsn >= acceptedLsnBefore,
      'd',
      () => `a linearizable read saw ${lsn} entries after ${acceptedLsnBefore} were acknowledged`,
    )
  }

  #add(member: string, lsn: number, entry: JournalEntry): void {
    check(
      lsn === this.lastLsn + 1,
      'b',
      () => `${member} commits ${lsn} after only ${this.lastLsn} were`,
    )
    this.#take(entry)
    const record = this.record()!
    // The entries of a store that an operator made lead may have been committed earlier, when the
    // set was large enough.
    const mayBeOlder = lsn <= (record.recovery?.lsn ?? 0)
    check(
      mayBeOlder || record.inSync.length >= record.minInSync,
      'g',
      () => `entry ${lsn} is committed with ${record.inSync.length} in sync`,
    )
    this.checkSet(lsn)
  }

  #take(entry: JournalEntry): void {
    this.#entries.push(entry)
    const payload = entry.payload as Payload | undefined
    if (payload === undefined) return
    const { attempt } = payload
    this.#attempts.set(attempt, payload)
    check(!this.#refused.has(attempt), 'e', () => `write ${attempt} was refused, now it is there`)
    if (payload.type === 'append') this.#takeAppend(payload)
    else if (payload.type === 'cursor') this.#takeCursor(payload)
  }

  #takeCursor({ consumer, topic, topicSequence }: CursorPayload): void {
    const [cursor, events] = [this.cursor(consumer), this.#topicEntries.get(topic)?.length ?? 0]
    check(
      topicSequence > cursor && topicSequence <= events,
      'f',
      () => `consumer ${consumer} goes from ${cursor} to ${topicSequence} of ${events}`,
    )
    this.#cursors.set(consumer, topicSequence)
  }

  #takeAppend(payload: AppendPayload): void {
    const { producer, producerSequence, id, topic, topicSequence, number } = payload
    check(!this.#numbers.has(number), 'i', () => `two events have the number ${number}`)
    this.#numbers.add(number)
    check(id > this.#lastId, 'f', () => `id ${id} came after ${this.#lastId}`)
    this.#lastId = id
    const events = this.#topicEntries.get(topic) ?? []
    this.#topicEntries.set(topic, events)
    const expected = events.push(this.lastLsn)
    check(topicSequence === expected, 'f', () => `topic ${topic}: ${topicSequence} at ${expected}`)
    const stored = this.#producerSequences.get(producer) ?? []
    this.#producerSequences.set(producer, stored)
    stored.push(payload)
    check(
      producerSequence === stored.length,
      'f',
      () => `producer ${producer}: ${producerSequence} was stored as number ${stored.length}`,
    )
  }

  #checkHolds({ member }: MemberStore, disk: SimulatedDisk, from: number): void {
    const missing = this.#firstMissing(disk, from)
    check(missing === undefined, 'g', () => {
      const held = disk.safeEntry(missing!.lsn)
      const has = held === undefined ? `it ends at ${disk.safeLsn}` : `it has ${described(held)}`
      return `${member} is in sync without ${described(missing!)}: ${has}`
    })
  }

  #firstMissing(disk: SimulatedDisk, from: number): JournalEntry | undefined {
    for (let lsn = from; lsn <= this.lastLsn; lsn++) {
      const [held, entry] = [disk.safeEntry(lsn), this.entry(lsn)]
      if (held?.epoch !== entry.epoch || held.payload !== entry.payload) return entry
    }
    return undefined
  }
}

function described({ lsn, epoch, payload }: JournalEntry): string {
  const text = payload === undefined ? 'mark' : `write ${(payload as Payload).attempt}`
  return `${lsn} of epoch ${epoch} (${text})`
}
