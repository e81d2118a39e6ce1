/** What a redaction and the deletion of a topic do to scheduled events. */
import type { TopicSelector } from '../../../../contract/api/read-api.js'
import { type CheckedQuery, isMatch } from '../../../../contract/arguments/event-query.js'
import { checkSelector } from '../../../../contract/arguments/position.js'
import { waitingName } from '../../../../contract/arguments/waiting-position.js'
import { decodeWaiting } from '../../../../contract/format/waiting-record.js'
import { type WaitingFilter, findWaiting, removeWaiting } from '../../schedule/waiting-removal.js'
import { waitingSpan } from '../../../store/erasure-records.js'
import type { StoreOperation } from '../../../store/store.js'
import { decoded } from '../../../store/stored-entry.js'
import { nameStartOf, waitingRange } from '../../../store/waiting-entries.js'
import type { TrimContext } from '../trim-context.js'

/** Removes the scheduled events that match, and returns their number. */
export async function redactWaiting(
  context: TrimContext,
  topics: TopicSelector,
  query: CheckedQuery,
  dryRun: boolean,
): Promise<number> {
  const nameStart = nameStartOf(checkSelector(topics))
  // A damaged record is never appended, and may have what must go.
  const matches: WaitingFilter = (bytes) => {
    const record = decoded(() => decodeWaiting(bytes))
    return record instanceof Error || isMatch(query, record.attributes)
  }
  if (!dryRun)
    return removeWaiting(context, nameStart, matches, () => erasureOf(context, nameStart))
  let count = 0
  for await (const keys of findWaiting(context.store, nameStart, matches)) count += keys.length
  return count
}

/** The files still have the records of events that were appended, replaced or unscheduled. */
export async function eraseFormerWaiting(
  context: TrimContext,
  topics: TopicSelector,
): Promise<void> {
  await context.committer.change(async () => erasureOf(context, nameStartOf(checkSelector(topics))))
}

export async function hasWaiting(
  { store, scans, format }: TrimContext,
  topic: string,
): Promise<boolean> {
  const range = waitingRange(store, waitingName(topic, ''))
  return format.has('schedules') && (await scans.keys(range, 1)).length > 0
}

/** Removes the scheduled events of a topic, in batches. */
export async function removeWaitingOf(context: TrimContext, topic: string): Promise<void> {
  if (!(await hasWaiting(context, topic))) return
  const nameStart = waitingName(topic, '')
  const all = (): boolean => true
  await removeWaiting(context, nameStart, all, () => erasureOf(context, nameStart))
}

function erasureOf({ erasures }: TrimContext, nameStart: string): StoreOperation[] {
  return erasures.operationsToErase([waitingSpan(nameStart)])
}
