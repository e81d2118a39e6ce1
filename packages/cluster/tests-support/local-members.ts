/**
 * Runs the members of a cluster in one process, with real journals and stores, and with connections
 * that a test can cut.
 */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { EventLog, GoetheError, systemClock } from '@goethe/core'
import { logDatabase } from '@goethe/store'
import type { Coordinator } from '../src/coordinator/coordinator.js'
import { CoordinatorMemory } from '../src/coordinator/memory-coordinator.js'
import type { AppliedStore } from '../src/applied-store.js'
import type { Journal } from '../src/journal/journal.js'
import type { PeerLink } from '../src/member/peer-link.js'
import { PeerSnapshots } from '../src/member/peer-snapshots.js'
import { ReplicaDriver } from '../src/member/replica-driver.js'
import { SnapshotSender } from '../src/member/snapshot-sender.js'
import { MemberStorage } from '../src/member/member-storage.js'
import type { PeerMessage } from '../src/replica/messages.js'
import { type ReplicaLimits, defaultLimits, defaultTimes } from '../src/replica/options.js'
import { ReplicatedLevel } from '../src/replicated-level.js'

/** Short times, so that a takeover does not take long. */
const times = {
  ...defaultTimes,
  // Shorter than a tick of the driver, so that the leader sends a heartbeat with each tick. A
  // follower counts its leader as heard for three times this.
  heartbeatMs: 40,
  electionTimeoutMs: 300,
  replicaTimeoutMs: 300,
  leaseMs: 1000,
  renewMs: 200,
  retryMs: 50,
  // All members run in this process. If it does not run for a while, they must not regard each
  // other as silent.
  tickMsMax: 50,
}

export class LocalMembers {
  readonly coordination = new CoordinatorMemory()
  readonly running = new Map<string, LocalMember>()
  /** While this is true, no timeout of a member ends, however busy the machine is. */
  isTimeStopped = false
  #time = { nowMs: performance.now(), realMs: performance.now() }
  readonly #cut = new Set<string>()
  readonly #isolated = new Set<string>()
  readonly #waiting = new Set<() => void>()
  #failure: GoetheError | undefined

  constructor(
    readonly folder: string,
    readonly names: readonly string[],
    readonly limits: ReplicaLimits = defaultLimits,
  ) {}

  async start(name: string): Promise<LocalMember> {
    const member = await LocalMember.open(this, name)
    this.running.set(name, member)
    for (const { member: other, name } of this.running.values()) this.introduce(other, name)
    return member
  }

  /** Cuts the connection between two members until `mend`. */
  cut(one: string, other: string): void {
    this.#cut.add(`${one} ${other}`).add(`${other} ${one}`)
  }

  /** Cuts these members off from all others and from the coordinator until `mend`. */
  isolate(...names: string[]): void {
    const others = this.names.filter((other) => !names.includes(other))
    for (const name of names) {
      for (const other of others) this.cut(name, other)
      this.#isolated.add(name)
    }
  }

  mend(): void {
    this.#cut.clear()
    this.#isolated.clear()
  }

  /** Returns a coordinator for a member that may be isolated. */
  coordinatorOf(name: string): Coordinator {
    const coordinator = this.coordination.coordinator()
    const isAway = (): boolean => this.#isolated.has(name)
    const cause = new GoetheError('GOETHE_UNAVAILABLE', 'The coordinator is out of reach')
    return {
      read: (signal) => (isAway() ? Promise.reject(cause) : coordinator.read(signal)),
      change: (token, record) =>
        isAway()
          ? Promise.resolve({ outcome: 'failed', cause })
          : coordinator.change(token, record),
      watch: (onChange) =>
        coordinator.watch(() => {
          if (!isAway()) onChange()
        }),
      close: () => coordinator.close(),
    }
  }

  reachable(from: string, to: string): LocalMember | undefined {
    return this.#cut.has(`${from} ${to}`) ? undefined : this.running.get(to)
  }

  introduce(member: ReplicaDriver, name: string): void {
    const members = this.names.filter((other) => other !== name)
    const all = members.every((other) => this.running.has(other))
    const virgin = [...this.running.values()].every(
      (one) => one.member.status.clusterId === undefined,
    )
    member.input({ type: 'peers', members, allVirgin: all && virgin })
  }

  /** Ends all members, because nothing here restarts a halted one, and an append could wait for it for ever. */
  noteHalt(name: string, reason: string): void {
    this.#failure ??= new GoetheError('GOETHE_UNAVAILABLE', `${name} has halted: ${reason}`)
    // A test that fails prints the warnings.
    process.emitWarning(this.#failure.message)
    for (const { member } of this.running.values()) void member.end(this.#failure)
    this.changed()
  }

  changed(): void {
    for (const resume of this.#waiting) resume()
    this.#waiting.clear()
  }

  /**
   * Resolves to the leader when there is one and it has opened its log. Ignores the member `other`.
   */
  async leader(other?: string): Promise<LocalMember> {
    for (;;) {
      if (this.#failure !== undefined) throw this.#failure
      for (const member of this.running.values()) {
        if (member.leads && member.log !== undefined && member.name !== other) return member
      }
      await new Promise<void>((resolve) => this.#waiting.add(resolve))
    }
  }

  /** Waits until all members are in sync with a leader, and then stops the time, so that it stays. */
  async steadyLeader(): Promise<LocalMember> {
    for (;;) {
      const leader = await this.leader()
      const { inSync, epoch } = leader.member.status
      const all = [...this.running.values()]
      if (
        inSync.length === all.length &&
        all.every(
          (one) =>
            one.member.status.epoch === epoch &&
            one.member.status.appliedLsn === leader.member.status.appliedLsn,
        )
      ) {
        this.isTimeStopped = true
        return leader
      }
      await new Promise((resolve) => setTimeout(resolve, times.heartbeatMs))
    }
  }

  nowMs(): number {
    const realMs = performance.now()
    const passedMs = this.isTimeStopped ? 0 : realMs - this.#time.realMs
    this.#time = { nowMs: this.#time.nowMs + passedMs, realMs }
    return this.#time.nowMs
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const member of [...this.running.values()]) await member.kill()
  }
}

export class LocalMember {
  /** The log, which is open while the member leads. Followers open theirs with `follow`. */
  log: EventLog | undefined
  leads = false
  /** Number of snapshots that have replaced the store. */
  replaced = 0
  member!: ReplicaDriver
  level!: ReplicatedLevel
  store!: AppliedStore
  journal!: Journal
  sender!: SnapshotSender
  readonly #openings: Promise<void>[] = []
  readonly #closing: (() => Promise<void>)[] = []

  private constructor(
    readonly cluster: LocalMembers,
    readonly name: string,
  ) {}

  static async open(cluster: LocalMembers, name: string): Promise<LocalMember> {
    const local = new LocalMember(cluster, name)
    const directory = join(cluster.folder, name)
    const clock = systemClock()
    const storage = await MemberStorage.open({
      directory,
      database: (path) =>
        logDatabase(path, { prefix: '!store!', isLocked: true, segmentBytes: 256 * 1024 }),
    })
    const { journal, stores } = storage
    const sender = new SnapshotSender({
      store: () => stores.current,
      leads: () => (local.leads ? local.member.status.epoch : undefined),
      clock,
      newId: randomUUID,
    })
    const coordinator = cluster.coordinatorOf(name)
    local.member = new ReplicaDriver({
      member: name,
      incarnation: randomUUID(),
      address: `${name}:1337`,
      minInSync: 2,
      times,
      limits: cluster.limits,
      journal,
      stores,
      snapshots: new PeerSnapshots((from, request) => {
        const other = cluster.reachable(name, from)
        if (other === undefined) throw new GoetheError('GOETHE_UNAVAILABLE', 'It is away')
        return other.sender.send(request)
      }),
      coordinator,
      peers: local.#link(),
      listener: {
        onLead: () => {
          local.leads = true
          local.#openings.push(local.#openLog())
        },
        onFollow: () => {
          local.leads = false
          cluster.changed()
        },
        onReplace: async () => {
          await local.log?.close()
          local.log = undefined
          await local.level.close()
        },
        onReplaced: (store) => {
          local.replaced++
          local.#serve(store)
          cluster.changed()
        },
        onHalt: (reason) => cluster.noteHalt(name, reason),
      },
      flushMs: 50,
      clock,
      nowMs: () => cluster.nowMs(),
      random: () => Math.random(),
      newId: randomUUID,
    })
    local.sender = sender
    local.journal = journal
    local.#serve(stores.current)
    local.#closing.push(
      () => sender.close(),
      () => storage.close(),
      () => coordinator.close(),
    )
    return local
  }

  /**
   * Opens the log of a follower when it has applied everything that the leader has applied so far.
   */
  async follow(): Promise<EventLog> {
    await this.#caughtUp()
    this.log = await EventLog.open(this.level)
    return this.log
  }

  /** The log of any member, with everything that the leader has applied so far. */
  async readable(): Promise<EventLog> {
    await this.#caughtUp()
    return (this.log ??= await EventLog.open(this.level, { readOnly: true }))
  }

  async #caughtUp(): Promise<void> {
    const { member: leading } = await this.cluster.leader()
    const { appliedLsn } = leading.status
    if (this.member.status.appliedLsn >= appliedLsn) return
    // `onApplied` would report neither a snapshot nor the empty entry that marks an epoch.
    await new Promise((resolve) => this.member.whenApplied(appliedLsn, () => setImmediate(resolve)))
  }

  /** Stops the member without telling the others. */
  async kill(): Promise<void> {
    await this.#end(() => this.member.end(new GoetheError('GOETHE_CLOSED', 'It was killed')))
  }

  async stop(): Promise<void> {
    await this.#end(() => this.member.stop(5000))
  }

  async #end(end: () => Promise<void>): Promise<void> {
    await end()
    this.cluster.running.delete(this.name)
    this.leads = false
    await Promise.allSettled(this.#openings)
    await this.log?.close()
    for (const close of this.#closing) await close()
  }

  async #openLog(): Promise<void> {
    const before = this.log
    this.log = undefined
    await before?.close()
    this.log = await EventLog.open(this.level)
    this.cluster.changed()
  }

  #serve(store: AppliedStore): void {
    this.store = store
    this.level = new ReplicatedLevel(store, this.member)
  }

  #link(): PeerLink {
    const deliver = (to: string, message: PeerMessage): void => {
      setImmediate(() => {
        const other = this.cluster.reachable(this.name, to)
        if (this.cluster.running.get(this.name) !== this) return
        other?.member.input({ type: 'message', message: structuredClone(message) })
      })
    }
    return {
      send: deliver,
      sendEntries: (to, envelope, header, stored) => {
        const entries = stored.map(({ lsn, epoch, operations }) => ({
          lsn,
          epoch,
          bytes: operations.length,
          ...(operations.length > 0 && { payload: operations }),
        }))
        deliver(to, { ...envelope, body: { ...header, entries } })
      },
    }
  }
}
