/**
 * A fault: somebody deletes the record (rule 12).
 *
 * The leader continues, and no member creates a new record by itself. An operator lets the leader
 * do that, or a member that was in sync if there is no leader.
 */
import type { ClusterRecord } from '../src/record.js'
import type { SimulatedMember } from './simulated-member.js'
import type { FaultWorld } from './fault-world.js'

export function loseRecord(world: FaultWorld): void {
  const { coordinator, timeline, random } = world
  const { record } = coordinator
  if (record === undefined || world.inDoubt) return
  // A new member that has just heard that all others are new would take this for the first start.
  const joined = world.members.filter((member) => member.joined)
  if (joined.some(({ disk }) => disk.facts.clusterId === undefined)) return
  coordinator.delete()
  world.trace(() => 'the record is deleted')
  timeline.after(random.between(0, 3_000), () => recover(world, record))
}

/** Tries until there is a record, because the coordinator and the member may be away. */
function recover(world: FaultWorld, lost: ClusterRecord): void {
  const { coordinator, members, random, timeline } = world
  // There was a new record since, and perhaps it was deleted too. Then other stores may have been
  // in sync.
  if (coordinator.record !== undefined || coordinator.lastRecord !== lost) return
  const inSync = members.filter(
    ({ running, disk }) => running && lost.inSync.some(({ storeId }) => storeId === disk.storeId),
  )
  const leader = inSync.find((member) => leads(member, lost.epoch))
  if (inSync.length > 0) (leader ?? random.pick(inSync)).recover()
  timeline.after(500, () => recover(world, lost))
}

function leads({ replica }: SimulatedMember, epoch: number): boolean {
  return replica?.status.role === 'leader' && replica.status.epoch >= epoch
}
