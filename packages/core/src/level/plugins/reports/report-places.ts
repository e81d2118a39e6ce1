/**
 * Shares the places of a full list of projections. The topic with the most places gives up one. If each topic has only
 * one, the log compares their names character by character, because rights also belong to prefixes.
 */
import type { ReadTopics } from '../../../contract/api/read-api.js'
import { isTopicList } from '../../../contract/arguments/position.js'

interface Place {
  readonly topics: ReadTopics
}

/** Returns the places of which one must go for a newcomer. Returns none if its own topics have their share. */
export function crowdedPlaces<Taken extends Place>(
  places: readonly Taken[],
  newcomer: ReadTopics,
): readonly Taken[] {
  const name = nameOf(newcomer)
  const topics = groupsOf(places, (topic) => topic)
  const own = topics.get(name)?.length ?? 0
  const most = largestOf(topics).length
  // With a difference of one, the two would take the place from each other for ever.
  if (most > own + 1) return [...topics.values()].filter(({ length }) => length === most).flat()
  return own === 0 ? crowdedPrefix(places, name) : []
}

/** A branch of names that has fewer places takes one from the branch with the most. */
function crowdedPrefix<Taken extends Place>(places: readonly Taken[], name: string): Taken[] {
  let branch = places
  for (let depth = 0; depth <= name.length && branch.length > 1; depth++) {
    const branches = branchesOf(branch, depth)
    const largest = largestOf(branches)
    branch = branches.get(name.charAt(depth)) ?? []
    if (largest.length > branch.length + 1) return mostCrowded(largest, depth)
  }
  return []
}

/** Follows the largest branches down to the places of one name. */
function mostCrowded<Taken extends Place>(places: Taken[], fromDepth: number): Taken[] {
  let branch = places
  for (let depth = fromDepth; depth < nameOf(branch[0]!.topics).length + 1; depth++) {
    branch = largestOf(branchesOf(branch, depth))
  }
  return branch
}

function branchesOf<Taken extends Place>(
  places: readonly Taken[],
  depth: number,
): Map<string, Taken[]> {
  return groupsOf(places, (name) => name.charAt(depth))
}

function groupsOf<Taken extends Place>(
  places: readonly Taken[],
  keyOf: (name: string) => string,
): Map<string, Taken[]> {
  const groups = new Map<string, Taken[]>()
  for (const place of places) {
    const key = keyOf(nameOf(place.topics))
    groups.getOrInsert(key, []).push(place)
  }
  return groups
}

function largestOf<Taken>(branches: Map<string, Taken[]>): Taken[] {
  return [...branches.values()].reduce((one, other) => (other.length > one.length ? other : one))
}

/** A caller has the right in each topic of a list, so the first one stands for it. */
export function nameOf(topics: ReadTopics): string {
  if (typeof topics === 'string') return topics
  return isTopicList(topics) ? topics[0]! : topics.prefix
}
