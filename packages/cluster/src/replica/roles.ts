/**
 * The member's role: leader, follower, or neither. The role changes when the member wins an epoch (a numbered term of
 * leadership), hears of a higher one, or gives up. The *record*, which a coordinator such as etcd keeps, names the
 * current epoch and its leader.
 */
import type { VersionedRecord } from '../coordinator/coordinator.js'
import type { Context } from './context.js'
import type { Refusal } from './effect.js'
import { Follower } from './follower.js'
import { Leader } from './leader.js'
import type { Sender } from './messages.js'
import { Takeover } from './takeover.js'

export class Roles {
  /** The attempts of this member to become the leader. */
  readonly takeover: Takeover
  readonly #context: Context
  #leader: Leader | undefined
  #follower: Follower | undefined
  #halted: string | undefined
  #stopping = false

  constructor(context: Context) {
    this.#context = context
    this.takeover = new Takeover(context, {
      won: (won) => this.#lead(won),
      seen: (record) => this.see(record.epoch, record.clusterId),
      promised: () => this.refuseLower(),
    })
  }

  /** The leader's state, while this member leads. */
  get leader(): Leader | undefined {
    return this.#leader
  }

  /** The follower's state, while this member follows a leader. */
  get follower(): Follower | undefined {
    return this.#follower
  }

  /** Why the member takes no part any more; undefined while it does. */
  get halted(): string | undefined {
    return this.#halted
  }

  /** Whether the member is about to stop: it gives up its role, and does not take over again. */
  get stopping(): boolean {
    return this.#stopping
  }

  /** Returns the follower's state, and creates it for this leader and epoch if there is none. */
  follow(epoch: number, leader: Sender): Follower {
    this.#follower ??= new Follower(this.#context, epoch, leader)
    return this.#follower
  }

  /**
   * Starts the follower's state again, because what it knew about its journal is no longer true.
   */
  followAnew(): void {
    this.#follower &&= new Follower(this.#context, this.#follower.epoch, this.#follower.leader)
  }

  /** Another member knows of an epoch. If it is new here, this member reads the record. */
  learn(epoch: number, clusterId: string): void {
    if (epoch <= this.#context.facts.seenEpoch) return
    this.see(epoch, clusterId)
    this.takeover.readSoon()
  }

  /** An epoch exists: roles of lower epochs end. */
  see(epoch: number, clusterId: string): void {
    const { facts } = this.#context
    facts.see(epoch, clusterId)
    this.refuseLower()
  }

  /** Ends a role whose epoch is below what this member has promised or seen. */
  refuseLower(): void {
    // The fence is the highest epoch that this member has seen, tried to win, or granted to another.
    const { fence } = this.#context.facts
    if (this.#leader !== undefined && this.#leader.epoch < fence) this.#stepDown()
    if (this.#follower !== undefined && this.#follower.epoch < fence) this.#follower = undefined
  }

  /**
   * This member has given up the lead. It tells the most advanced follower to take over, so that
   * nobody has to wait.
   */
  release(): void {
    const leader = this.#leader!
    const successor = leader.membership.successor()
    this.#stepDown()
    if (successor !== undefined) leader.send(successor.sender, { type: 'take-over' })
    if (this.#stopping) this.#context.emit({ type: 'stopped' })
  }

  /** Gives up the lead, or leaves the in-sync set. */
  stop(): void {
    this.#stopping = true
    if (this.#leader !== undefined) this.#leader.membership.handOver({ stopping: true })
    else this.leave()
  }

  /**
   * Asks the leader for permission to leave. Stops at once if there is no leader to ask, or if the
   * named leader is silent, because no other member will lead.
   */
  leave(): void {
    const { namedLeader } = this.#context.options
    // With `namedLeader`, the configuration names the only member that may lead.
    const isAnswered = namedLeader === undefined || this.takeover.hearsLeader
    if (this.#follower !== undefined && isAnswered) this.#follower.leave()
    else this.#context.emit({ type: 'stopped' })
  }

  /**
   * Whether an operator can make this member lead. A member that leads already can begin anew only
   * if its record was lost, because that is all that a new epoch repairs.
   */
  get mayRecover(): boolean {
    const { mayBeginAnew = true } = this.#leader?.membership ?? {}
    return this.#halted === undefined && this.takeover.mayBeChosen && mayBeginAnew
  }

  /** An operator wants this member to lead, although it may lack acknowledged entries. It tries until the deadline. */
  recover(deadlineMs: number): void {
    if (!this.mayRecover) return
    // If another member had led since, the in-sync members would no longer answer this one.
    const complete =
      this.#leader !== undefined && this.#leader.membership.whyNotWritable() === undefined
    this.#stepDown()
    this.takeover.recover(deadlineMs, complete)
  }

  /** The refusal for requests that only a leader can serve. */
  notLeader(): Refusal {
    return { code: 'NOT_LEADER', leader: this.takeover.record?.leader?.address }
  }

  /** Ends this member's part in replication. `reopen` says that opening its files again may help. */
  halt(reason: string, reopen: boolean): void {
    if (this.#halted !== undefined) return
    this.#halted = reason
    this.#leader?.end()
    this.#leader = undefined
    this.#follower = undefined
    this.#context.emit({ type: 'halt', reason, reopen })
  }

  #lead({ record, token }: VersionedRecord): void {
    this.see(record.epoch, record.clusterId)
    this.#follower = undefined
    this.#leader = new Leader(this.#context, record.epoch, { record, token })
  }

  #stepDown(): void {
    this.#leader?.end()
    this.#leader = undefined
    this.takeover.rest()
  }
}
