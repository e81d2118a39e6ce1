/**
 * Finds redacted events for the count of waiting jobs, which leaves them out. It uses the notes in which redactions
 * record the ranges of ids that they have rewritten.
 */
import type { CheckedPosition } from '../../../../contract/arguments/position.js'
import { isRedacted } from '../../../../contract/format/redaction-mark.js'
import { readRedactionNote, redactionsPrefix } from '../../../store/erasure-records.js'
import { appendId, within } from '../../../store/keyspace.js'
import type { Store } from '../../../store/store.js'
import { type ReadBudget, endsCount } from '../../../cursor/read-budget.js'

/**
 * The sequences of a topic's redacted events after an id. The search reads only the blocks that redactions have
 * rewritten, and ends early when half of the budget is spent.
 */
export async function redactedSequences(
  budget: ReadBudget,
  topic: string,
  afterId: bigint,
): Promise<number[]> {
  const { store, readFrom } = budget.context
  const prefix = redactionsPrefix(store, topic)
  const sequences: number[] = []
  try {
    for await (const note of store.scan({
      ...within(prefix),
      gte: appendId(prefix, afterId + 1n),
    })) {
      const { firstId, lastId } = readRedactionNote(store, note)
      const start: CheckedPosition = { type: 'id', id: firstId > afterId ? firstId : afterId + 1n }
      // Ids ascend by at least 1, so this limit keeps the read from fetching many later blocks.
      const limit = Math.min(Number(lastId - start.id) + 1, Number.MAX_SAFE_INTEGER)
      if (limit <= 0) continue
      budget.spend(1)
      for await (const { id, sequence, attributes } of readFrom(
        { type: 'topic', topic },
        async () => start,
        { limit },
      )) {
        if (isRedacted(attributes)) {
          sequences.push(sequence)
          budget.spend(1)
        }
        if (budget.isHalfSpent) return sequences
        if (id >= lastId) break
      }
    }
  } catch (error) {
    if (!endsCount(error)) throw error
  }
  return sequences
}

/** Most logs have no redaction, so this one read saves a list of cursors the search for each of them. */
export async function hasRedactions(store: Store): Promise<boolean> {
  try {
    return (await store.first(within(redactionsPrefix(store)))) !== undefined
  } catch (error) {
    if (!endsCount(error)) throw error
    return true
  }
}
