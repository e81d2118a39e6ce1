/**
 * The log lists a limited number of projections, each in one *slot*. This file shares the slots fairly when the list is
 * full, so that one caller cannot keep all others out. The topic with the most slots gives up one. If each topic has
 * only one, the log compares their names character by character, because permissions also belong to prefixes.
 */
import type { ReadTopics } from '../../../contract/api/read-api.js'
import { isTopicList } from '../../../contract/arguments/position.js'

interface Slot {
  readonly topics: ReadTopics
}

/** Returns the slots of which one must go for a newcomer. Returns none if its own topics have their share. */
export function crowdedSlots<Occupied extends Slot>(
  slots: readonly Occupied[],
  newcomer: ReadTopics,
): readonly Occupied[] {
  const name = nameOf(newcomer)
  const topics = groupsOf(slots, (topic) => topic)
  const ofNewcomer = topics.get(name)?.length ?? 0
  const most = largestOf(topics).length
  // With a difference of one, the two would take the slot from each other for ever.
  if (most > ofNewcomer + 1)
    return [...topics.values()].filter(({ length }) => length === most).flat()
  return ofNewcomer === 0 ? crowdedPrefix(slots, name) : []
}

/** A branch of names that has fewer slots takes one from the branch with the most. */
function crowdedPrefix<Occupied extends Slot>(
  slots: readonly Occupied[],
  name: string,
): Occupied[] {
  let branch = slots
  for (let depth = 0; depth <= name.length && branch.length > 1; depth++) {
    const branches = branchesOf(branch, depth)
    const largest = largestOf(branches)
    branch = branches.get(name.charAt(depth)) ?? []
    if (largest.length > branch.length + 1) return mostCrowded(largest, depth)
  }
  return []
}

/** Follows the largest branches down to the slots of one name. */
function mostCrowded<Occupied extends Slot>(slots: Occupied[], fromDepth: number): Occupied[] {
  let branch = slots
  for (let depth = fromDepth; depth < nameOf(branch[0]!.topics).length + 1; depth++) {
    branch = largestOf(branchesOf(branch, depth))
  }
  return branch
}

function branchesOf<Occupied extends Slot>(
  slots: readonly Occupied[],
  depth: number,
): Map<string, Occupied[]> {
  return groupsOf(slots, (name) => name.charAt(depth))
}

function groupsOf<Occupied extends Slot>(
  slots: readonly Occupied[],
  keyOf: (name: string) => string,
): Map<string, Occupied[]> {
  const groups = new Map<string, Occupied[]>()
  for (const slot of slots) {
    const key = keyOf(nameOf(slot.topics))
    groups.getOrInsert(key, []).push(slot)
  }
  return groups
}

function largestOf<Occupied>(branches: Map<string, Occupied[]>): Occupied[] {
  return [...branches.values()].reduce((one, other) => (other.length > one.length ? other : one))
}

/** A caller has the permission in each topic of a list, so the first one stands for it. */
export function nameOf(topics: ReadTopics): string {
  if (typeof topics === 'string') return topics
  return isTopicList(topics) ? topics[0]! : topics.prefix
}
