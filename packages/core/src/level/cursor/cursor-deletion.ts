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
  const areNotes = consumer === replayConsumer && !isOverSeveral(topics)
  if (areNotes && (await cursors.read(topics, consumer).catch(ignoreDamage)) !== undefined) {
    await cursors.change(topics, consumer, releasedNotes, { onAccepted: onTurn })
    return cursors.tell(topics, consumer, 'deleted')
  }
  const withdrawn = withdrawLetters(context, topics, consumer).catch(ignoreDamage)
  return cursors.delete(topics, consumer, onTurn, withdrawn)
}

/** Deleting a cursor is the remedy for damage, so damage must not prevent it. */
function ignoreDamage(error: unknown): undefined {
  if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
  return undefined
}
