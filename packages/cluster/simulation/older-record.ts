/**
 * A fault: somebody replaces the record with an older one of the same epoch, as restoring a backup
 * of etcd would.
 *
 * The older record names a store that was removed since and lacks committed entries. The leader has
 * to notice this, and to write its own record again. Until then no other member reaches the record:
 * one that took over because of it would do so in good faith, and nothing that members know could
 * prevent that.
 */
import type { ClusterRecord } from '../src/record.js'
import type { SimulatedMember } from './simulated-member.js'
import type { FaultWorld } from './fault-world.js'

/** Returns false if this fault is not possible at this moment. */
export function putRecordBack(world: FaultWorld): boolean {
  const { coordinator, ledger, members, random, timeline } = world
  const { record } = coordinator
  if (record?.leader === undefined || world.inDoubt) return false
  const leader = members.find((member) => knows(member, record))
  if (leader === undefined) return false
  const disks = members.map(({ disk }) => disk).filter((disk) => !ledger.isWhole(disk))
  const lacking = new Set(disks.map(({ storeId }) => storeId))
  const older = coordinator.earlierRecords.filter(({ inSync }) =>
    inSync.some(({ storeId }) => lacking.has(storeId)),
  )
  if (older.length === 0) return false
  const { replica } = leader
  const leads = () => leader.replica === replica && replica?.status.role === 'leader'
  const found = random.pick(older)
  world.trace(() => `an older record is put back: ${JSON.stringify(found)}`)
  coordinator.putBack(found, {
    reaches: (name) => name === leader.name && leads(),
    isTaken: () => leads() && replica?.status.inSync === found.inSync,
  })
  const watch = () => {
    // Invariant g, for the stores that the leader takes for in sync.
    if (!coordinator.displaced || coordinator.record !== found) return ledger.checkSet()
    // The leader that could notice this is gone, so somebody who has the newer record restores it.
    if (!leads()) return coordinator.putRight()
    timeline.after(10, watch)
  }
  watch()
  return true
}

/** Whether a member leads and knows this record, so that no answer on its way has news about it. */
function knows({ replica }: SimulatedMember, record: ClusterRecord): boolean {
  const status = replica?.status
  return (
    status?.role === 'leader' &&
    status.epoch === record.epoch &&
    status.inSync === record.inSync &&
    status.minInSync === record.minInSync &&
    status.removed === record.removed
  )
}
