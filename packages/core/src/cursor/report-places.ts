/**
 * Shares the places of a full list of projections. Rights belong to topics and their prefixes, so the log compares
 * the names of topics, character by character: a branch that has fewer reports takes a place from the one with the most.
 * However many projections a caller reports, those of other topics still get their share.
 */
import type { ReadTopics } from '../api/read-api.js'
import { isTopicList } from '../arguments/position.js'

interface Place {
  readonly topics: ReadTopics
}

/** Returns the places of which one must go for a newcomer. Returns none if its own topics have their share. */
export function crowdedPlaces<Taken extends Place>(
  places: readonly Taken[],
  newcomer: ReadTopics,
): readonly Taken[] {
  const name = nameOf(newcomer)
  let branch = places
  for (let depth = 0; depth <= name.length && branch.length > 1; depth++) {
    const branches = branchesOf(branch, depth)
    const largest = largestOf(branches)
    branch = branches.get(name.charAt(depth)) ?? []
    // With a difference of one, the two would take the place from each other for ever.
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
  const branches = new Map<string, Taken[]>()
  for (const place of places) {
    const character = nameOf(place.topics).charAt(depth)
    if (branches.get(character)?.push(place) === undefined) branches.set(character, [place])
  }
  return branches
}

function largestOf<Taken>(branches: Map<string, Taken[]>): Taken[] {
  return [...branches.values()].reduce((one, other) => (other.length > one.length ? other : one))
}

/** A caller has the right in each topic of a list, so the first one stands for it. */
function nameOf(topics: ReadTopics): string {
  if (typeof topics === 'string') return topics
  return isTopicList(topics) ? topics[0]! : topics.prefix
}
