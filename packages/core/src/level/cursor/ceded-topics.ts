/**
 * A consumer has one cursor for each set of topics with which it has run. When its topics change, the new cursor (the
 * heir) inherits the progress of the old ones (its sources). A source has then ceded the topics that they share.
 *
 * So a topic belongs to the cursor that has inherited it last. The others neither hold nor count it. They get it back
 * when a worker uses them again, as after a rollback. `has_ceded` in inheritance.sql does the same.
 */
import type { CursorTopics } from '../../contract/arguments/cursor-topics.js'
import { readsTopic } from '../../contract/arguments/position.js'
import type { SameNameCursor, SameNameCursors } from './same-name-cursors.js'

/** Whether the heir has inherited from the source, and nobody has used the source since. */
export function hasInherited({ record }: SameNameCursor, source: SameNameCursor): boolean {
  return (record.inherited?.sources ?? []).some(
    ({ topics, session }) => topics === source.topics.name && session === source.record.session,
  )
}

/** In the middle of a rollback, each has inherited from the other. Both keep their shared topics then. */
export function hasCeded(source: SameNameCursor, heir: SameNameCursor): boolean {
  return hasInherited(heir, source) && !hasInherited(source, heir)
}

/** The topics that are left to a cursor, under its own name. Undefined if it has all of them. */
export async function withoutCeded(
  cursors: SameNameCursors,
  consumer: string,
  cursor: SameNameCursor,
): Promise<CursorTopics | undefined> {
  const { name, selector } = cursor.topics
  // An heir marks each source that stays, and only one with several topics can stay.
  if (selector.type === 'topic' || cursor.record.inherited === undefined) return undefined
  const heirs = (await cursors.all(selector, consumer)).filter((one) => hasCeded(cursor, one))
  if (heirs.length === 0) return undefined
  const matches = (topic: string): boolean =>
    selector.matches(topic) && !heirs.some(({ topics }) => readsTopic(topics.selector, topic))
  if (selector.type === 'prefix') return { name, selector: { ...selector, matches } }
  return { name, selector: { type: 'list', topics: selector.topics.filter(matches), matches } }
}
