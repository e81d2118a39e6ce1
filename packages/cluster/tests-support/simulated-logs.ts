/** Real logs on the members of a simulated cluster. Their writes go through its replicas, disks and network. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { type Clock, EventLog, GoetheError } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import type { RacedLog } from '../../core/tests-support/upkeep-race.js'
import { AppliedStore } from '../src/applied-store.js'
import { ReplicatedLevel, type Replication } from '../src/replicated-level.js'
import { Nemesis } from '../simulation/nemesis.js'
import type { Payload } from '../simulation/payload.js'
import type { SimulatedMember } from '../simulation/simulated-member.js'
import { World } from '../simulation/world.js'

/** Faults after which everything acknowledged is still there. */
const faults = [
  'crash',
  'crash-all',
  'cut-one-way',
  'isolate',
  'failing-disk',
  'empty',
  'pause',
  'hand-over',
  'stop',
] as const

export class SimulatedLogs implements RacedLog {
  readonly world: World
  readonly #copies = new Map<SimulatedMember, Copy>()

  constructor(seed: number) {
    const plan = { faults, lateMembers: 0, minInSync: 2, clients: 0, consumers: 0, drift: 0 }
    this.world = new World(seed, { members: 3, plan })
    for (const { name } of this.world.members) this.world.discovered.add(name)
  }

  get log(): EventLog {
    return this.#leader!.log!
  }

  get levels(): ReplicatedLevel[] {
    return [...this.#copies.values()].map(({ level }) => level)
  }

  /** Lets virtual time pass until the work is done. */
  async run(work: () => Promise<void>): Promise<void> {
    const state = { isDone: false }
    this.world.start()
    const working = this.#calm()
      .then(work)
      .finally(() => (state.isDone = true))
    working.catch(() => undefined)
    while (!state.isDone) {
      this.world.timeline.next()
      if (this.world.timeline.nowMs > 600_000) {
        const leader = this.#leader?.member.name ?? 'nobody'
        throw new Error(
          `The work hangs: ${leader} leads, ${this.world.difference() ?? 'all are in sync'}`,
        )
      }
      for (const member of this.world.members) await this.#follow(member)
      await nextTurn()
    }
    await working
  }

  [Symbol.dispose](): void {
    for (const copy of this.#copies.values()) copy.end()
  }

  async copies(): Promise<EventLog[]> {
    const { lastLsn } = this.world.ledger
    const all = () => [...this.#copies.values()]
    await this.#until(() => all().every(({ store }) => store.applied.lsn >= lastLsn))
    return Promise.all(all().map((copy) => copy.open()))
  }

  /** Ends the leader in the middle of its work. Each later one goes on merging, among random faults. */
  async restart(): Promise<void> {
    const { random } = this.world
    await this.#pass(random.between(0, 15))
    this.#leader!.member.crashFor(random.between(1, 2000))
    const nemesis = new Nemesis(this.world)
    nemesis.start()
    await this.#pass(4000)
    nemesis.end()
    await this.#calm()
  }

  get #leader(): Copy | undefined {
    return [...this.#copies.values()].find(
      ({ lead, log }) => lead !== undefined && log !== undefined,
    )
  }

  /** Waits until a leader has stayed, with all members in sync. */
  async #calm(): Promise<void> {
    for (let before; before === undefined || before !== this.#leader;) {
      await this.#until(() => this.world.difference() === undefined)
      before = this.#leader
      // Longer than any fault lasts.
      await this.#pass(7000)
    }
  }

  async #follow(member: SimulatedMember): Promise<void> {
    let copy = this.#copies.get(member)
    if (copy?.isCurrent !== true) {
      copy?.end()
      this.#copies.set(member, (copy = new Copy(member, this.world)))
      await copy.level.open()
    }
    await copy.apply()
    if (copy.lead !== undefined) copy.open().catch(() => undefined)
  }

  async #until(isDone: () => boolean): Promise<void> {
    while (!isDone()) await this.#pass(5)
  }

  #pass(ms: number): Promise<void> {
    return new Promise((resolve) => this.world.timeline.after(ms, resolve))
  }
}

/** The store and the log of a member, while its process and its role last. */
class Copy implements Replication {
  readonly store = new AppliedStore(new MemoryLevel({ keyEncoding: 'view', valueEncoding: 'view' }))
  readonly level = new ReplicatedLevel(this.store, this)
  readonly lead: object | undefined
  log: EventLog | undefined
  readonly #process: object | undefined
  readonly #proposed = new Map<Uint8Array, () => void>()
  #listener: ((operations: Uint8Array) => void) | undefined
  #opening: Promise<EventLog> | undefined

  constructor(
    readonly member: SimulatedMember,
    private readonly world: World,
  ) {
    this.lead = member.lead
    this.#process = member.replica
  }

  get isCurrent(): boolean {
    return this.member.lead === this.lead && this.member.replica === this.#process
  }

  open(): Promise<EventLog> {
    const options = { readOnly: this.lead === undefined, clock: clockOf(this.world) }
    return (this.#opening ??= EventLog.open(this.level, options).then((log) => (this.log = log)))
  }

  /** Applies what the member has applied. */
  async apply(): Promise<void> {
    for (let lsn = this.store.applied.lsn + 1; lsn <= this.member.disk.appliedLsn; lsn++) {
      const entry = this.world.ledger.entry(lsn)
      const payload = entry.payload as Payload | undefined
      const operations = payload?.type === 'batch' ? payload.operations : new Uint8Array(0)
      await this.store.apply([{ ...entry, operations }])
      const tell = this.#proposed.get(operations) ?? this.#listener
      tell?.(operations)
    }
  }

  propose(operations: Uint8Array): Promise<void> {
    return new Promise((resolve, reject) => {
      const fail = () => reject(new GoetheError('GOETHE_OUTCOME_UNKNOWN', 'The lead has ended'))
      const send = () => {
        if (!this.isCurrent) return fail()
        const { pausedUntilMs } = this.member
        if (pausedUntilMs > this.world.timeline.nowMs)
          return this.world.timeline.at(pausedUntilMs, send)
        this.#proposed.set(operations, () => resolve())
        this.member.write(
          { type: 'batch', attempt: this.world.nextAttempt(), operations },
          ({ type }) => {
            if (type !== 'accepted') fail()
          },
        )
      }
      send()
    })
  }

  confirm(): Promise<void> {
    return Promise.resolve()
  }

  onApplied(listener: (operations: Uint8Array) => void): () => void {
    this.#listener = listener
    return () => (this.#listener = undefined)
  }

  end(): void {
    this.#opening?.then((log) => log.close()).catch(() => undefined)
  }
}

/** No timer takes more than a moment, so that background work begins even in a short lead. */
function clockOf({ timeline }: World): Clock {
  return {
    now: () => 1_800_000_000_000_000_000n + BigInt(Math.floor(timeline.nowMs * 1e6)),
    setTimer(callback, delayMs) {
      let isCancelled = false
      timeline.after(Math.min(delayMs, 200), () => isCancelled || callback())
      return () => (isCancelled = true)
    },
  }
}
