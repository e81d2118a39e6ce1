/**
 * A fault: a store comes back with less than it acknowledged, because its disk had lied or somebody
 * put back an older copy.
 *
 * Nobody can know this until the leader hears where the store's journal ends. From then on the
 * store counts only with the entries that it has. If it tries to lead before that, it gets an empty
 * disk, because nothing that it knows could keep it from leading.
 */
import type { PeerMessage } from '../src/replica/messages.js'
import type { Loss, SimulatedMember } from './simulated-member.js'
import type { FaultWorld } from './fault-world.js'

export class LostEntries implements Loss {
  readonly storeId: string
  /**
   * The last committed entry that the store may lack; infinite until the leader knows of the loss.
   */
  mayLackLsn = Infinity
  /** The process that still had everything. */
  readonly #before: string

  constructor(
    private readonly world: FaultWorld,
    private readonly member: SimulatedMember,
  ) {
    this.storeId = member.disk.storeId
    this.#before = member.self.incarnation
  }

  /** Called before a member handles a message. */
  heard(by: SimulatedMember, { from, epoch, body }: PeerMessage): void {
    const { incarnation } = this.member.self
    if (this.mayLackLsn < Infinity || from.incarnation !== incarnation) return
    if (incarnation === this.#before || body.type !== 'reconcile') return
    const status = by.replica?.status
    if (status?.role !== 'leader' || status.epoch !== epoch) return
    // What was committed before this moment cannot be changed any more. Neither can what another
    // leader commits because of earlier acknowledgements.
    const decided = this.world.members.map((member) => {
      const its = member.replica?.status
      if (its === undefined) return 0
      return its.role === 'leader' && member !== by ? its.lastLsn : its.commitLsn
    })
    this.mayLackLsn = Math.max(this.world.ledger.lastLsn, ...decided)
  }

  /** Whether the store has everything again, or no possible in-sync set contains it any more. */
  get over(): boolean {
    const { disk } = this.member
    if (disk.storeId !== this.storeId) return true
    if (this.mayLackLsn === Infinity) return false
    const { ledger, coordinator } = this.world
    const sets = coordinator.possibleRecords.flatMap(({ inSync }) => inSync)
    // Entries may be committed that no member has applied yet.
    const isWhole = disk.safeLsn >= this.mayLackLsn && ledger.isWhole(disk)
    return isWhole || sets.every(({ storeId }) => storeId !== this.storeId)
  }

  /** An operator gives the member an empty disk. */
  replace(): void {
    const { member, world } = this
    member.crash()
    member.empty()
    world.loss = undefined
    member.crashFor(world.random.between(1, 500))
  }
}

/** Returns false if this fault is not possible at this moment. */
export function loseEntries(world: FaultWorld, member: SimulatedMember): boolean {
  const { coordinator, ledger, random, timeline } = world
  const { disk, replica } = member
  if (coordinator.record === undefined || world.inDoubt || !world.mayLose(disk.storeId))
    return false
  if (replica === undefined || replica.status.role === 'leader') return false
  if (coordinator.possibleRecords.some(({ leader }) => leader?.storeId === disk.storeId))
    return false
  // Mostly wait until the store has acknowledged entries that are not committed yet: others may
  // count on these next.
  const { safeLsn, base } = disk
  if (safeLsn === base.lsn || (safeLsn <= ledger.lastLsn && random.chance(0.98))) return false
  member.crash()
  const fewest = random.chance(0.7) ? Math.max(base.lsn, disk.safeLsn - 6) : base.lsn
  const lsn = fewest + 1 + random.below(Math.max(1, disk.safeLsn - fewest))
  world.trace(() => `${member.name} loses its entries from ${lsn} on, it had ${disk.safeLsn}`)
  world.loss = new LostEntries(world, member)
  disk.lose(lsn)
  member.crashFor(random.between(1, 20))
  const watch = () => {
    if (world.loss?.storeId !== disk.storeId) return
    if (world.loss.over) world.loss = undefined
    else timeline.after(20, watch)
  }
  watch()
  return true
}
