/**
 * The lock ids of side-by-side.sql: hashes of topics and tags. Two names with the same hash only wait for each other.
 * All processes of a log must agree on these hashes, so no release may change them.
 */
import type { Search } from '../operations/fields.js'

/** FNV-1a over the code units. */
export function tagLockId(tag: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < tag.length; at++) hash = Math.imul(hash ^ tag.charCodeAt(at), 0x01000193)
  return hash
}

/** No tag has a line break. */
export function topicLockId(topic: string): number {
  return tagLockId(`\n${topic}`)
}

/** Each event that the search finds has one of these lock ids. Undefined if such an event may have any lock ids. */
export function lockIdsOfSearch(search: Search): number[] | undefined {
  const lockIds: number[] = []
  for (const { tags } of (search.items ?? [search]) as Pick<Search, 'tags'>[]) {
    if (tags?.length) lockIds.push(tagLockId(tags[0]!))
    else if (search.topics !== undefined) lockIds.push(...search.topics.map(topicLockId))
    else return undefined
  }
  return lockIds
}

/** As an array of PostgreSQL. It ascends, because a transaction takes the locks in this order. */
export function textOfLockIds(lockIds: Iterable<number>): string {
  return `{${[...new Set(lockIds)].sort((a, b) => a - b).join()}}`
}
