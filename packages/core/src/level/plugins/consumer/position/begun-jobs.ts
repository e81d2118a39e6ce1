/**
 * When a consumer changes its topics, its new cursor (the *heir*) continues from the earlier ones (the *sources*). This
 * file finds the jobs that a source has begun, and that the heir's queries leave out. The heir must not skip them, so
 * its record lists them as `InterruptedEvents`, with a retired query: one that finds begun jobs, but no new ones.
 */
import { readsTopic } from '../../../../contract/arguments/position.js'
import { matchesEvent } from '../../../../contract/arguments/event-match.js'
import type { CursorTopics } from '../../../../contract/arguments/cursor-topics.js'
import type { CheckedQuery } from '../../../../contract/arguments/event-query.js'
import { interruptedIdsOf } from '../../../../contract/format/cursor-queries.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import { cursorFilterOf } from '../backlog/cursor-filter.js'
import type { CursorContext } from '../../../cursor/cursor-context.js'
import { heldQueries } from '../../../cursor/held-queries.js'
import type { SameNameCursor } from '../../../cursor/same-name-cursors.js'
import { LogProgress } from '../progress/log-progress.js'
import { TopicProgress } from '../progress/topic-progress.js'
import { InterruptedEvents } from '../queries/interrupted-events.js'

/** Returns the ids of those jobs for one source. */
export async function unwantedBegunJobs(
  { readFrom }: CursorContext,
  { topics: { selector }, record }: SameNameCursor,
  heir: { topics: CursorTopics; queries: readonly (CheckedQuery | undefined)[] },
): Promise<bigint[]> {
  const progress = selector.type === 'topic' ? new TopicProgress(record) : new LogProgress(record)
  const interrupted = new Set(interruptedIdsOf(record.queries))
  const lastId = [...interrupted].reduce((last, id) => (id > last ? id : last), 0n)
  // A retired query may have begun jobs too, so none may count as the present one.
  const queries = record.queries?.map(({ text }) => ({ text, waitMs: 0 }))
  const filter = cursorFilterOf(selector, { ...record, queries })
  const begin = () => Promise.resolve({ type: 'id', id: record.id + 1n } as const)
  const ids: bigint[] = []
  for await (const event of readFrom(selector, begin, {})) {
    if (!progress.hasUnreadRetries && event.id > lastId) break
    const task = progress.read(event)
    if (task === undefined || !filter.gets(event)) continue
    const isBegun =
      progress.attempts(task) > 0 || progress.isPostponed(task) || interrupted.has(event.id)
    const isWanted = heir.queries.some((query) => matchesEvent(query, event))
    if (isBegun && !isWanted && readsTopic(heir.topics.selector, event.topic)) ids.push(event.id)
  }
  return ids
}

/** The queries for the heir's record. */
export function queriesWithBegunJobs(
  record: CursorRecord,
  ids: readonly bigint[],
): CursorRecord['queries'] {
  if (ids.length === 0) return record.queries
  const interrupted = new InterruptedEvents()
  const queries = interrupted.restore(heldQueries(record, undefined) ?? [{ text: '', waitMs: 0 }])
  for (const id of [...interruptedIdsOf(record.queries), ...ids]) interrupted.ids.add(id)
  return interrupted.addTo(queries, record.id)
}
