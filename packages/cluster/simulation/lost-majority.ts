/**
 * A fault: all in-sync stores but at most one are lost, and an operator makes a store lead that may
 * lack acknowledged entries (rule 1).
 *
 * The entries that it lacks are lost, and the record says so. Everything that it has, and
 * everything that comes after, must satisfy the invariants as before.
 */
import type { SimulatedMember } from './simulated-member.js'
import type { FaultWorld } from './fault-world.js'

export function loseMajority(world: FaultWorld): void {
  const { coordinator, ledger, timeline, random } = world
  const usable = world.lasting.filter(({ disk }) => !disk.damaged)
  if (coordinator.record === undefined || world.inDoubt || usable.length < 2) return
  const survivor = random.pick(usable)
  // This store never belonged to the cluster, so there is nothing to recover on it.
  if (survivor.disk.facts.clusterId === undefined) return
  const inSync = new Set(coordinator.possibleRecords.flatMap((record) => record.inSync))
  const lost = new Set([...inSync].map(({ storeId }) => storeId))
  const joined = world.members.filter((member) => member.joined)
  for (const member of joined) if (member.running) member.crash()
  const left = ledger.rewind(survivor.disk)
  world.trace(() => `${survivor.name} survives with ${left} entries`)
  for (const member of joined) {
    const { disk } = member
    // A member that has applied lost entries would report that and halt, until it gets an empty
    // disk.
    const ahead = disk.appliedLsn > left
    if (member !== survivor && (lost.has(disk.storeId) || ahead)) member.empty()
  }
  for (const client of [...world.clients, ...world.consumers]) client.rewind()
  for (const member of joined) {
    timeline.after(random.between(0, 1_500), () => {
      if (!member.running) member.start()
    })
  }
  world.survivor = survivor.disk.storeId
  recover(world, survivor)
}

/** Tries until the survivor leads, because the coordinator and the member may be away. */
function recover(world: FaultWorld, survivor: SimulatedMember): void {
  const { storeId } = survivor.disk
  const sets = world.coordinator.possibleRecords.flatMap(({ inSync }) => inSync)
  const others = sets.filter((store) => store.storeId !== storeId && world.exists(store))
  // Another member leads, or may do so by the rules.
  if (world.members.some((member) => member.leading) || others.length > 0) {
    world.survivor = undefined
    return
  }
  survivor.recover()
  world.timeline.after(500, () => {
    if (survivor.disk.storeId === storeId) recover(world, survivor)
  })
}
