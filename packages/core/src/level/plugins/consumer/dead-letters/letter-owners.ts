/** Finds the cursor to which a dead letter belongs today. The consumer may have changed its topics since. */
import type { LetterReference } from '../../../cursor/letter-notes.js'
import { hasInherited } from '../../../cursor/ceded-topics.js'
import type { SameNameCursors } from '../../../cursor/same-name-cursors.js'
import { topicsOf } from '../../../../contract/format/dead-letter-origin.js'

/**
 * Resolves with the name of the owner's topics. The owner is the cursor that made the dead letter. If that was deleted,
 * or another one has inherited its progress, the owner is the most recent cursor with the same name that reads the
 * event's topic.
 */
export async function ownerOf(
  sameNameCursors: SameNameCursors,
  origin: LetterReference['origin'],
): Promise<string | undefined> {
  const { topic, consumer } = origin
  const name = topicsOf(origin)
  const selector = { type: 'topic', topic } as const
  // The dead letters of a prefix may come from so many topics that a read for each would take long. The cursors of
  // single topics can be skipped while `inherited` is unset, because one that had inherited from this cursor would have
  // set it.
  const original = await sameNameCursors.one(name, consumer)
  const hasWholePrefix =
    original?.topics.selector.type === 'prefix' && original.record.inherited === undefined
  const all = await (hasWholePrefix
    ? sameNameCursors.overSeveral(selector, consumer)
    : sameNameCursors.all(selector, consumer))
  const current = all.filter((one) => !all.some((other) => hasInherited(other, one)))
  const candidates = current.length > 0 ? current : all
  if (candidates.some(({ topics }) => topics.name === name)) return name
  candidates.sort((one, other) => Number(other.record.updatedAt - one.record.updatedAt))
  return candidates[0]?.topics.name
}
