/** Names the locks that an append must take to commit side by side; see side-by-side.sql. */
import type { AppendPart } from '@goethe/core/internal/append'
import type { CheckedAppend } from '../append/append-check.js'
import { lockIdsOfSearch, tagLockId, textOfLockIds, topicLockId } from '../database/lock-ids.js'
import { searchOf } from '../database/search.js'
import { commitWatchedMs, pendingBytesMax, pendingEventsMax } from '../limits.js'

export interface AppendLocks {
  readonly all: string
  /** The lock ids on which a condition depends. They are among `all`. */
  readonly own: string
  /** How long the process waits for the COMMIT, to ask for the ids of the events. */
  readonly watchedMs: number
}

/** Undefined if the append needs the log's lock alone. */
export function locksOfAppend({ parts, bytes }: CheckedAppend): AppendLocks | undefined {
  const eventCount = parts.reduce((sum, { payloads }) => sum + payloads.length, 0)
  if (eventCount > pendingEventsMax || bytes > pendingBytesMax) return undefined
  if (parts.some(({ payloads }) => payloads.length === 0)) return undefined
  const ofConditions = parts.map(lockIdsOfConditions)
  if (parts.some(needsLogAlone) || ofConditions.includes(undefined)) return undefined
  const own = ofConditions.flat() as number[]
  const all = [...own, ...parts.flatMap(lockIdsOfEvents)]
  return { all: textOfLockIds(all), own: textOfLockIds(own), watchedMs: commitWatchedMs }
}

/**
 * A producer's result and a given time need the ids of the events. A scheduled event would appear before they have
 * those, and an export could then have one half of the transaction. Events with their own keys are skipped under the log's
 * lock, because a batch of them would need more locks than PostgreSQL has room for.
 */
function needsLogAlone({ producer, time, times, keys, changes }: AppendPart): boolean {
  return (producer ?? time ?? times ?? keys ?? changes) !== undefined
}

/** Each event that could break a condition of the part has one of these lock ids. */
function lockIdsOfConditions({ topic, expect, unless, key }: AppendPart): number[] | undefined {
  const lockIds = unless ? lockIdsOfSearch(searchOf(unless.selector, unless.query, true)) : []
  if (expect !== undefined) lockIds?.push(topicLockId(topic))
  if (key !== undefined) lockIds?.push(tagLockId(key.tag))
  return lockIds
}

function lockIdsOfEvents({ topic, attributes = [] }: AppendPart): number[] {
  return [
    topicLockId(topic),
    ...attributes.flatMap((ofEvent) => ofEvent?.tags.map(tagLockId) ?? []),
  ]
}
