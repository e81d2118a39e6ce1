/** Causes the faults of a simulation, for a while. */
import { unreachable } from '@goethe/core/internal/basics'
import type { FaultKind } from './plan.js'
import { loseMajority } from './lost-majority.js'
import { loseRecord } from './lost-record.js'
import { loseEntries } from './lost-entries.js'
import { putRecordBack } from './older-record.js'
import type { SimulatedDisk } from './simulated-disk.js'
import type { SimulatedMember } from './simulated-member.js'
import { calmCoordinator } from './simulated-coordinator.js'
import { calmNetwork } from './simulated-network.js'
import type { FaultWorld } from './fault-world.js'

export class Nemesis {
  #over = false

  constructor(private readonly world: FaultWorld) {}

  start(): void {
    const { network, coordinator, plan, members, random } = this.world
    network.faults = plan.network
    coordinator.faults = plan.coordinator
    for (const member of members) {
      member.drift = 1 + random.between(-plan.drift, plan.drift)
      member.offsetMs = random.between(0, 10_000)
    }
    this.#plan()
  }

  /** Ends all faults for good. */
  end(): void {
    this.#over = true
    const { network, coordinator, members, random } = this.world
    network.faults = calmNetwork
    network.healAll()
    coordinator.faults = calmCoordinator
    coordinator.unreachable.clear()
    this.world.clientLoss = 0
    for (const member of members.filter(({ joined }) => joined)) {
      this.world.discovered.add(member.name)
      // An operator gives an empty disk to members that cannot start, and to some that may not
      // join.
      const { damaged, storeId } = member.disk
      const out = !this.world.lasting.includes(member) && this.world.mayLose(storeId)
      if (damaged || (out && random.chance(0.5))) this.#replaceDisk(member, member.disk)
      member.disk.slowness = 1
      member.disk.factsSlowness = 1
      member.disk.failing = false
      member.drift = 1
      if (!member.running) member.start()
    }
    // Some disks stay full, so that a member with room has to lead.
    const { shortOfRoom } = this.world
    if (this.#staying.every(({ name }) => shortOfRoom.has(name))) shortOfRoom.clear()
  }

  #plan(): void {
    const { timeline, random, plan } = this.world
    timeline.after(random.between(0, plan.faultPauseMs * 2), () => {
      if (this.#over) return
      if (plan.faults.length > 0) this.#do(random.pick(plan.faults))
      this.#plan()
    })
  }

  #do(kind: FaultKind): void {
    const { world } = this
    const { random, network } = world
    // Leaders are hit more often than others, because their faults do the most harm.
    const leader = world.members.find((member) => member.leading)
    const joined = world.members.filter((each) => each.joined)
    if (joined.length === 0) return
    const member = leader !== undefined && random.chance(0.4) ? leader : random.pick(joined)
    const lastsMs = random.chance(0.8) ? random.between(20, 1_500) : random.between(1_000, 6_000)
    world.trace(() => `fault: ${kind} at ${member.name} for ${Math.round(lastsMs)} ms`)
    switch (kind) {
      case 'crash':
        return member.crashFor(lastsMs)
      case 'crash-all':
        for (const each of joined) each.crashFor(random.between(1, lastsMs))
        return
      case 'cut-one-way': {
        const other = random.pick(world.members).name
        network.cut(member.name, other)
        return this.#undo(lastsMs, () => network.heal(member.name, other))
      }
      case 'isolate':
        return this.#isolate(member, lastsMs)
      case 'coordinator-away':
        return this.#coordinatorAway(world.members, lastsMs)
      case 'coordinator-away-from-one':
        return this.#coordinatorAway([member], lastsMs)
      case 'slow-disk': {
        const { disk } = member
        disk.slowness = random.chance(0.7) ? random.between(10, 400) : 1
        disk.factsSlowness = random.chance(0.7) ? random.between(10, 400) : 1
        return this.#undo(lastsMs, () => {
          disk.slowness = 1
          disk.factsSlowness = 1
        })
      }
      case 'failing-disk':
        member.disk.failing = true
        return
      case 'empty':
        if (!world.mayLose(member.disk.storeId)) return
        member.crashFor(lastsMs)
        return member.empty()
      case 'clock-jump':
        member.offsetMs += random.between(-10_000, 10_000)
        return
      case 'pause':
        member.pausedUntilMs = world.timeline.nowMs + lastsMs
        return
      case 'hand-over':
        return leader?.input({ type: 'hand-over' })
      case 'stop':
        member.input({ type: 'stop' })
        // A stop that takes too long ends in a kill.
        return world.timeline.after(Math.max(lastsMs, 500), () => member.crashFor(100))
      case 'discover':
        world.discovered.add(member.name)
        return
      case 'old-leader-returns':
        return leader && this.#oldLeaderReturns(leader)
      case 'corrupt':
        return this.#corrupt(member, lastsMs)
      case 'join':
        return this.#join()
      case 'remove':
        return leader && this.#remove(leader, random.pick(joined))
      case 'min-in-sync':
        return leader && this.#setMinInSync(leader)
      case 'admit':
        return leader?.input({ type: 'admit-member', member: member.name })
      case 'lose-majority':
        return loseMajority(world)
      case 'lose-record':
        return loseRecord(world)
      case 'put-record-back':
        return this.#soon(() => putRecordBack(world))
      case 'lose-entries':
        return this.#soon(() => loseEntries(world, random.pick(joined)))
      case 'short-of-room':
        return this.#fillDisks()
      default:
        unreachable(kind)
    }
  }

  /** Chooses the members whose disks have too little room for writes from now on. */
  #fillDisks(): void {
    const { members, random, shortOfRoom } = this.world
    shortOfRoom.clear()
    for (const { name } of members) if (random.chance(0.5)) shortOfRoom.add(name)
  }

  /**
   * An operator gives the member an empty disk. This waits while the record is lost, because the
   * member would take that for the first start.
   */
  #replaceDisk(member: SimulatedMember, disk: SimulatedDisk): void {
    const { world } = this
    if (member.disk !== disk) return
    if (world.recordLost) return world.timeline.after(100, () => this.#replaceDisk(member, disk))
    if (member.running) member.crash()
    member.empty()
    member.crashFor(1)
  }

  /** Damages the member's disk, so that the member cannot start until it has another one. */
  #corrupt(member: SimulatedMember, lastsMs: number): void {
    const { disk } = member
    if (!member.joined || !this.world.mayLose(disk.storeId)) return
    if (member.running) member.crash()
    disk.damaged = true
    this.#undo(lastsMs, () => this.#replaceDisk(member, disk))
  }

  #join(): void {
    const { members, discovered } = this.world
    const member = members.find(({ joined }) => !joined)
    if (member === undefined || this.world.recordLost) return
    member.start()
    if (this.world.random.chance(0.7)) discovered.add(member.name)
  }

  /** The members that no operator has removed. */
  get #staying(): readonly SimulatedMember[] {
    const { members, removing } = this.world
    return members.filter(({ joined, disk }) => joined && !removing.has(disk.storeId))
  }

  /**
   * An operator removes a member. In half of the cases the member was stopped and taken out of
   * discovery before, as the documentation asks for.
   */
  #remove(leader: SimulatedMember, member: SimulatedMember): void {
    const { removing, minInSyncAsked, coordinator, discovered, random } = this.world
    const needed = Math.max(2, minInSyncAsked, coordinator.record?.minInSync ?? 0)
    if (member === leader || !this.#staying.includes(member)) return
    if (this.#staying.length <= needed) return
    const { name, disk } = member
    removing.add(disk.storeId)
    if (random.chance(0.5)) {
      if (member.running) member.crash()
      discovered.delete(name)
    }
    const storeId = random.chance(0.5) ? { storeId: disk.storeId } : {}
    leader.input({ type: 'remove-member', member: name, ...storeId })
  }

  /** An operator changes `minInSync`, sometimes to more than are in sync, which has no effect. */
  #setMinInSync(leader: SimulatedMember): void {
    const { world } = this
    const { random } = world
    // More stores than those that stay must never be needed, or the cluster would take no writes
    // for good.
    const minInSync = 1 + random.below(this.#staying.length)
    world.minInSyncAsked = Math.max(world.minInSyncAsked, minInSync)
    leader.input({ type: 'set-min-in-sync', minInSync })
  }

  #isolate(member: SimulatedMember, lastsMs: number): void {
    const { network, members } = this.world
    for (const { name } of members) {
      network.cut(member.name, name)
      network.cut(name, member.name)
    }
    this.#undo(lastsMs, () => {
      for (const { name } of members) {
        network.heal(member.name, name)
        network.heal(name, member.name)
      }
    })
  }

  /**
   * Cuts the leader off until there is another one. That one then restarts, and hears the old
   * leader before anybody else. Chance alone causes this too rarely.
   */
  #oldLeaderReturns(old: SimulatedMember): void {
    const { coordinator, members, network, timeline, random } = this.world
    this.#isolate(old, 5_000)
    this.#coordinatorAway([old], 5_000)
    const since = timeline.nowMs
    // The promise of a new leader may take long to reach the disk.
    if (random.chance(0.5)) for (const { disk } of members) disk.factsSlowness = 200
    const watch = () => {
      if (this.#over || timeline.nowMs - since > 4_000) return
      const next = members.find((member) => member !== old && member.leading)
      if (next === undefined) return timeline.after(20, watch)
      timeline.after(random.between(0, 200), () => {
        if (this.#over) return
        coordinator.unreachable.add(next.name)
        this.#undo(1_000, () => coordinator.unreachable.delete(next.name))
        network.heal(old.name, next.name)
        network.heal(next.name, old.name)
        next.crashFor(random.between(1, 20))
        for (const { disk } of members) disk.factsSlowness = 1
      })
    }
    watch()
  }

  #coordinatorAway(members: readonly SimulatedMember[], lastsMs: number): void {
    const { unreachable: away } = this.world.coordinator
    for (const { name } of members) away.add(name)
    this.#undo(lastsMs, () => {
      for (const { name } of members) away.delete(name)
    })
  }

  /**
   * Tries a fault until it is possible, for `lastsMs` at most: chance alone meets such moments too
   * rarely.
   */
  #soon(action: () => boolean, lastsMs = 2_000): void {
    if (this.#over || action() || lastsMs <= 0) return
    this.world.timeline.after(10, () => this.#soon(action, lastsMs - 10))
  }

  #undo(afterMs: number, action: () => void): void {
    this.world.timeline.after(afterMs, () => {
      if (!this.#over) action()
    })
  }
}
