/** A plain cursor cannot commit the dead letters that it skips, so its lag must leave them out. A consumer passes them. */
import type { CursorTopics } from '../../contract/arguments/cursor-topics.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import { originOf, skipsLettersOf } from '../../contract/format/dead-letter-origin.js'
import { deadLetterTopics } from '../store/erasure-records.js'
import { SharedScans } from '../store/shared-scans.js'
import type { CursorContext } from './cursor-context.js'
import { hasHadWorkers } from './held-queries.js'

/** Counts each `isUnaskedLetter` after the position of a plain cursor. */
export async function countUnaskedLetters(
  { store, readFrom }: CursorContext,
  { selector }: CursorTopics,
  record: CursorRecord | undefined,
): Promise<number> {
  if (selector.type !== 'prefix' || (record !== undefined && hasHadWorkers(record))) return 0
  const begin = () => Promise.resolve({ type: 'id', id: (record?.id ?? 0n) + 1n } as const)
  let count = 0
  for (const topic of await deadLetterTopics(store, new SharedScans(store))) {
    if (!skipsLettersOf(selector, topic)) continue
    for await (const events of readFrom({ type: 'topic', topic }, begin, {}).batches())
      count += events.filter((event) => originOf(event) !== undefined).length
  }
  return count
}
