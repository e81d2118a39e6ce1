/** One member in virtual time: a replica, its disk, and what a driver does for the replica. */
import { unreachable } from '@goethe/core/internal/basics'
import type { Effect } from '../src/replica/effect.js'
import type { Input } from '../src/replica/input.js'
import type { PeerMessage, Sender } from '../src/replica/messages.js'
import { Replica } from '../src/replica/replica.js'
import { LogModel } from './log-model.js'
import type { Payload, WriteRequest } from './payload.js'
import { SimulatedDisk, type Write } from './simulated-disk.js'
import { Violation, check } from './violation.js'
import type { Random } from './random.js'
import type { Plan } from './plan.js'
import type { Rules } from '../src/replica/rules.js'
import type { Timeline } from './timeline.js'
import type { SimulatedNetwork } from './simulated-network.js'
import type { SimulatedCoordinator } from './simulated-coordinator.js'
import type { Ledger } from './ledger.js'

/** The outcome of a write, as far as its client learns it. */
export type WriteAnswer =
  | { readonly type: 'accepted'; readonly payload: Payload }
  | { readonly type: 'refused' }
  | { readonly type: 'unknown' }
  /** The condition of the append does not hold. */
  | { readonly type: 'conflict' }

interface Waiting {
  readonly payload: Payload
  readonly answers: ((answer: WriteAnswer) => void)[]
}

/** What is around a member. */
export interface MemberWorld {
  readonly random: Random
  readonly plan: Plan
  readonly rules: Rules
  readonly reusesStoreIds: boolean
  readonly forgetsNumbers: boolean
  readonly timeline: Timeline
  readonly members: readonly SimulatedMember[]
  readonly network: SimulatedNetwork
  readonly coordinator: SimulatedCoordinator
  readonly ledger: Ledger
  /** Members whose disks have too little room for writes. */
  readonly shortOfRoom: Set<string>
  /** A store that has lost safe entries, until it has them again or does not count any more. */
  loss: Loss | undefined
  member(name: string): SimulatedMember | undefined
  trace(line: () => string): void
}

/** A store that has lost entries; see `lost-entries.ts`. */
export interface Loss {
  readonly storeId: string
  readonly mayLackLsn: number
  readonly over: boolean
  heard(by: SimulatedMember, message: PeerMessage): void
  replace(): void
}

export class SimulatedMember {
  disk: SimulatedDisk
  replica: Replica | undefined
  /** This member's clock runs `drift` times as fast as virtual time, and is `offsetMs` ahead. */
  drift = 1
  offsetMs = 0
  /** The process stands still until this time. Its inputs wait. */
  pausedUntilMs = 0
  /** Whether the member was ever started. Before that it does not belong to the cluster. */
  joined = false
  #incarnation = 0
  #stores = 1
  #proposal = 0
  #confirmation = 0
  #model: LogModel | undefined
  // A write was refused that the model already contains. The model is loaded again once no write is
  // pending.
  #modelFailed = false
  #leadEpoch = 0
  readonly #waiting = new Map<number, Waiting>()
  readonly #confirmations = new Map<number, number>()

  constructor(
    readonly name: string,
    private readonly world: MemberWorld,
  ) {
    this.disk = new SimulatedDisk(`${name}/1`)
  }

  get running(): boolean {
    return this.replica !== undefined
  }

  /** How this process identifies itself in messages. */
  get self(): Sender {
    const { name, disk } = this
    return { member: name, storeId: disk.storeId, incarnation: this.#incarnationName }
  }

  get leading(): boolean {
    return this.#model !== undefined
  }

  /** Another object each time that the leader opens its log; undefined if the member does not lead. */
  get lead(): object | undefined {
    return this.#model
  }

  /** Starts the process on what is on its disk. With a damaged disk it ends at once (rule 13). */
  start(): void {
    const { world, name, disk } = this
    this.joined = true
    if (disk.damaged) return
    this.#incarnation += 1
    const incarnation = this.#incarnationName
    world.trace(() => `${name} starts on ${disk.storeId}: ${described(disk)}`)
    this.replica = new Replica(
      {
        member: name,
        storeId: disk.storeId,
        incarnation,
        address: name,
        minInSync: world.plan.minInSync,
        newClusterId: 'cluster',
        times: world.plan.times,
        limits: world.plan.limits,
        random: world.random.next,
        rules: world.rules,
      },
      disk.restore(),
    )
    disk.busyUntilMs = world.timeline.nowMs
    disk.factsBusyUntilMs = world.timeline.nowMs
    this.#tick(incarnation)
  }

  /** The process dies, and its disk loses what was not safe. */
  crash(): void {
    this.world.trace(() => `${this.name} crashes`)
    this.replica = undefined
    this.pausedUntilMs = 0
    this.#endLead()
    this.disk.crash(this.world.random)
    this.world.ledger.checkSet()
  }

  /** Crashes the process if it runs, and starts it again after `awayMs`. */
  crashFor(awayMs: number): void {
    if (this.running) this.crash()
    this.world.timeline.after(awayMs, () => {
      if (!this.running) this.start()
    })
  }

  /** Replaces the disk with an empty one, which is another store. */
  empty(): void {
    this.world.trace(() => `${this.name} is emptied`)
    if (!this.world.reusesStoreIds) this.#stores += 1
    this.disk = new SimulatedDisk(`${this.name}/${this.#stores}`)
  }

  input(input: Input): void {
    const { replica, world } = this
    if (replica === undefined) return
    if (this.pausedUntilMs > world.timeline.nowMs) {
      // A timer that fires late reads the clock only then.
      return this.#laterAt(this.pausedUntilMs, () =>
        this.input(input.type === 'tick' ? { type: 'tick', nowMs: this.#clockMs } : input),
      )
    }
    if (input.type !== 'tick') {
      world.trace(() => `${this.name} <- ${JSON.stringify(input)}`)
    }
    if (input.type === 'message') world.loss?.heard(this, input.message)
    const effects = replica.step(input)
    for (const effect of effects) {
      world.trace(() => `${this.name} -> ${JSON.stringify(effect)}`)
      this.#perform(effect)
      if (this.replica !== replica) return
    }
  }

  write(request: WriteRequest, answer: (answer: WriteAnswer) => void): void {
    const { world } = this
    if (!this.running) return answer({ type: 'refused' })
    if (this.pausedUntilMs > world.timeline.nowMs) return answer({ type: 'unknown' })
    if (this.#modelFailed || world.shortOfRoom.has(this.name)) return answer({ type: 'refused' })
    const repeated = this.#model?.repeated(request)
    if (repeated !== undefined) return this.#repeat(repeated, answer)
    // The event that prevents an append may itself be refused, so the answer waits for it.
    const conflict = this.#model?.conflict(request)
    if (conflict !== undefined) {
      return this.#repeat(conflict, (other) => {
        answer(other.type === 'accepted' ? { type: 'conflict' } : other)
      })
    }
    const payload = (this.#model ?? new LogModel(this.world.ledger, 0)).draft(
      request,
      Math.floor(this.world.timeline.nowMs + this.offsetMs),
    )
    this.#proposal += 1
    const proposal = this.#proposal
    this.#waiting.set(proposal, { payload, answers: [answer] })
    this.input({ type: 'propose', proposal, payload, bytes: 100 })
    if (!this.#waiting.has(proposal)) return
    check(this.#model !== undefined, '8', () => `${this.name} took a write before it could`)
    this.#model!.add(payload)
  }

  /**
   * An operator makes this member lead with the entries that it has, and gives up after a while.
   */
  recover(): void {
    this.input({ type: 'recover', deadlineMs: this.#clockMs + 2_000 })
  }

  /** Begins a linearizable read, which must see everything that was acknowledged before. */
  confirm(): void {
    this.#confirmation += 1
    this.#confirmations.set(this.#confirmation, this.world.ledger.acceptedLsn)
    this.input({ type: 'confirm', confirmation: this.#confirmation })
  }

  #repeat(payload: Payload, answer: (answer: WriteAnswer) => void): void {
    const waiting = [...this.#waiting.values()].find((other) => other.payload === payload)
    if (waiting !== undefined) waiting.answers.push(answer)
    else answer({ type: 'accepted', payload })
  }

  #perform(effect: Effect): void {
    const { world, disk, name } = this
    switch (effect.type) {
      case 'send':
        return world.network.send(name, effect.to, effect.message)
      case 'ship':
        return this.#ship(effect)
      case 'append-journal':
        return this.#write(effect.ticket, { type: 'append', entries: effect.entries })
      case 'truncate-journal':
        return this.#write(effect.ticket, { type: 'truncate', lsn: effect.lsn })
      case 'trim-journal':
        return disk.trim(effect.lsn)
      case 'persist-facts':
        disk.writeFacts(effect.facts)
        return this.#writeFacts(effect.ticket)
      case 'apply':
        return this.#apply(effect.fromLsn, effect.toLsn)
      case 'fetch-snapshot':
        return this.#fetchSnapshot(effect.from)
      case 'install-snapshot':
        return this.#later(world.random.between(5, 200), () => {
          const { lsn, epoch } = effect
          disk.install({ lsn, epoch })
          this.input({ type: 'snapshot-installed', lsn, epoch })
        })
      case 'read-record':
        return world.coordinator.read(
          name,
          this.#answer((result) => ({ type: 'record-read', ticket: effect.ticket, result })),
        )
      case 'change-record':
        if (world.loss?.storeId === disk.storeId) return world.loss.replace()
        return world.coordinator.change(
          name,
          effect.token,
          effect.record,
          this.#answer((outcome) => ({ type: 'record-changed', ticket: effect.ticket, outcome })),
        )
      case 'accept':
        world.ledger.acceptedEntry(effect)
        return this.#settle(effect.proposal, (payload) => ({ type: 'accepted', payload }))
      case 'reject':
        return this.#settle(effect.proposal, ({ attempt }) => {
          if (effect.refusal.code === 'OUTCOME_UNKNOWN') return { type: 'unknown' }
          world.ledger.refused(attempt)
          this.#modelFailed = this.#model !== undefined
          return { type: 'refused' }
        })
      case 'confirmed':
        return world.ledger.confirmed(
          disk.appliedLsn,
          this.#confirmations.get(effect.confirmation)!,
        )
      case 'lead':
        this.#leadEpoch = effect.epoch
        world.ledger.leads(effect.epoch, this.#incarnationName)
        return this.#loadModel()
      case 'follow':
        return this.#endLead()
      case 'stopped':
        return this.#later(1, () => this.crashFor(world.random.between(1, 1_000)))
      case 'halt':
        if (!effect.reopen) throw new Violation(`halt: ${name}: ${effect.reason}`)
        return this.crashFor(world.random.between(1, 1_000))
      case 'unconfirmed':
      case 'pressure':
      // No leader is named here, so nobody asks for grants.
      case 'granted':
      case 'not-granted':
        return
      default:
        unreachable(effect)
    }
  }

  get #incarnationName(): string {
    return `${this.name}#${this.#incarnation}`
  }

  #ship(effect: Extract<Effect, { type: 'ship' }>): void {
    const { disk } = this
    const entries = []
    let bytes = 0
    for (let lsn = effect.fromLsn; bytes < effect.bytesMax; lsn++) {
      const entry = disk.entry(lsn)
      if (entry === undefined) break
      entries.push(entry)
      bytes += entry.bytes
    }
    check(entries.length > 0, '9', () => `${this.name} has no entry ${effect.fromLsn} to send`)
    const body = { entries, ...effect.header }
    this.world.network.send(this.name, effect.to, { body, ...effect.message })
    const { storeId, fromLsn } = effect
    const toLsn = fromLsn + entries.length - 1
    const shipped: Input = { type: 'shipped', storeId, fromLsn, toLsn, bytes }
    this.#later(this.world.random.between(0, 0.5), () => this.input(shipped))
  }

  #write(ticket: number, write: Write): void {
    const { disk, world } = this
    const done = disk.write(write)
    if (disk.failing) {
      disk.failing = false
      disk.broken = true
      return this.#later(1, () => this.input({ type: 'storage-failed', reason: 'fsync failed' }))
    }
    const { nowMs } = world.timeline
    const doneMs = Math.max(disk.busyUntilMs, nowMs) + world.random.between(0.2, 3) * disk.slowness
    disk.busyUntilMs = doneMs
    this.#later(doneMs - nowMs, () => {
      if (disk.broken) return
      done()
      if (write.type === 'truncate') world.ledger.checkSet()
      this.input({ type: 'journal-written', ticket })
    })
  }

  #writeFacts(ticket: number): void {
    const { disk, world } = this
    const { nowMs } = world.timeline
    const doneMs =
      Math.max(disk.factsBusyUntilMs, nowMs) + world.random.between(0.5, 5) * disk.factsSlowness
    disk.factsBusyUntilMs = doneMs
    this.#later(doneMs - nowMs, () => {
      disk.factsWritten()
      this.input({ type: 'facts-persisted', ticket })
    })
  }

  #apply(fromLsn: number, toLsn: number): void {
    const { disk, world, name } = this
    check(
      fromLsn === disk.appliedLsn + 1,
      'c',
      () => `${name} is at ${disk.appliedLsn} and is to apply ${fromLsn}`,
    )
    for (let lsn = fromLsn; lsn <= toLsn; lsn++) {
      const entry = disk.entry(lsn)
      world.ledger.committed(name, lsn, entry)
      check(
        this.#waiting.size === 0 || entry!.epoch <= this.#leadEpoch,
        '11',
        () => `${name} applies entry ${lsn} of another leader while its own appends are pending`,
      )
    }
    this.#later(world.random.between(0.1, 3) * disk.slowness, () => {
      disk.appliedLsn = toLsn
      if (world.random.chance(0.5)) disk.flushedLsn = toLsn
      this.input({ type: 'applied', lsn: toLsn, flushedLsn: disk.flushedLsn })
    })
  }

  #fetchSnapshot(from: string): void {
    const { world } = this
    this.#later(world.random.between(5, 50), () => {
      const source = world.member(from)
      const reached = world.network.connects(from, this.name) && source?.running === true
      const lsn = source?.disk.appliedLsn ?? 0
      const failed = !reached || lsn === 0 || world.random.chance(0.2)
      this.#later(world.random.between(5, 500), () => {
        if (failed) this.input({ type: 'snapshot-failed' })
        else this.input({ type: 'snapshot-fetched', lsn, epoch: world.ledger.entry(lsn).epoch })
      })
    })
  }

  #settle(proposal: number, answerFor: (payload: Payload) => WriteAnswer): void {
    const waiting = this.#waiting.get(proposal)
    check(waiting !== undefined, 'd', () => `proposal ${proposal} was answered twice`)
    this.#waiting.delete(proposal)
    const answer = answerFor(waiting!.payload)
    for (const answerTo of waiting!.answers) answerTo(answer)
    if (this.#modelFailed && this.#waiting.size === 0) this.#loadModel()
  }

  #loadModel(): void {
    const { ledger, forgetsNumbers } = this.world
    this.#model = new LogModel(ledger, this.disk.appliedLsn, forgetsNumbers)
    this.#modelFailed = false
  }

  /** Clients that wait for a write here do not learn its outcome any more. */
  #endLead(): void {
    this.#model = undefined
    this.#modelFailed = false
    const waiting = [...this.#waiting.values()]
    this.#waiting.clear()
    for (const { answers } of waiting) for (const answer of answers) answer({ type: 'unknown' })
  }

  #tick(incarnation: string): void {
    if (this.#incarnationName !== incarnation) return
    const { world } = this
    this.input({ type: 'tick', nowMs: this.#clockMs })
    this.#later(world.random.between(50, 80), () => this.#tick(incarnation))
  }

  get #clockMs(): number {
    return this.world.timeline.nowMs * this.drift + this.offsetMs
  }

  /** Runs an action later, unless this process has ended by then. */
  #later(delayMs: number, action: () => void): void {
    this.#laterAt(this.world.timeline.nowMs + delayMs, action)
  }

  #laterAt(atMs: number, action: () => void): void {
    const { replica } = this
    this.world.timeline.at(atMs, () => {
      if (this.replica === replica && replica !== undefined) action()
    })
  }

  #answer<Result>(inputFor: (result: Result) => Input): (result: Result) => void {
    const { replica } = this
    return (result) => {
      if (this.replica === replica) this.input(inputFor(result))
    }
  }
}

function described({ facts, base, safeLsn, appliedLsn }: SimulatedDisk): string {
  return `${JSON.stringify(facts)}, journal ${base.lsn + 1} to ${safeLsn}, applied ${appliedLsn}`
}
