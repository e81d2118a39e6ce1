/** Deletes a cursor, so that no dead letter is lost and none comes again. */
import { isOverSeveral } from '../../contract/arguments/cursor-topics.js'
import { replayConsumer } from '../../contract/arguments/dead-letter-options.js'
import { isGoetheError } from '../../contract/errors.js'
import type { CursorContext } from './cursor-context.js'
import { releasedNotes, withdrawLetters } from './letter-notes.js'

/** Calls `onTurn` between the earlier changes of the cursor and the later ones. */
export async function deleteCursor(
  context: CursorContext,
  topics: string,
  consumer: string,
  onTurn?: () => void,
): Promise<void> {
  const { cursors } = context
  // The store refuses the deletion during an import.
  if (cursors.importEnd !== undefined) return cursors.delete(topics, consumer, onTurn)
  // The cursor `dead-letter-replay` records which dead letters were retried or discarded. That must outlast a deletion,
  // so the cursor is only hidden, and loses its hold.
  const areNotes = consumer === replayConsumer && !isOverSeveral(topics)
  if (areNotes && (await cursors.read(topics, consumer).catch(ignoreDamage)) !== undefined) {
    await cursors.change(topics, consumer, releasedNotes, { onAccepted: onTurn })
    return cursors.tell(topics, consumer, 'deleted')
  }
  // Dead letters that were sent back to this consumer, and that it has not handled, count as failed again.
  const withdrawn = withdrawLetters(context, topics, consumer).catch(ignoreDamage)
  return cursors.delete(topics, consumer, onTurn, withdrawn)
}

/** Deleting a cursor is the remedy for damage, so damage must not prevent it. */
function ignoreDamage(error: unknown): undefined {
  if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
  return undefined
}
