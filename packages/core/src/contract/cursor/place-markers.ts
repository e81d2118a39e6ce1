/**
 * The names of the cursors that Goethe itself creates, for workflow journals, projections and replays of dead letters.
 */
import type { CursorDescription } from '../api/cursor-api.js'
import { replayConsumer } from '../arguments/dead-letter-options.js'

/** The cursors with `hold` that keep trims away from a journal of workflows. They stay days behind the journal's end. */
export const journalKeepers: readonly string[] = ['keeper', 'quiet-keeper']

/**
 * Whether Goethe keeps this cursor only to mark a position. No worker gets the events after it, so they must not count
 * as waiting: an alert on the age of waiting jobs would never end.
 */
export function onlyMarksPlace({
  consumer,
  hold,
}: Pick<CursorDescription, 'consumer' | 'hold'>): boolean {
  return consumer === replayConsumer || (journalKeepers.includes(consumer) && hold)
}

/** The consumers of a journal. A sweep copies the open runs before it trims, so they lose nothing by that. */
export const journalConsumers: readonly string[] = ['executor', 'sweeper']

/** The name of the cursor that holds events for a projection. */
export function holdOfProjection(name: string): string {
  return `projection-${name.replaceAll(':', '%3A')}`
}

/** A server puts this in the place of a holding consumer that its caller may not list. */
export const hiddenHolder = '(hidden)'
