/**
 * Tells a workflow journal from an ordinary topic whose cursors happen to have the same names as a journal's. The first
 * worker appends a bare `Created` event before it creates any cursor, and a sweep appends a `Swept` event that its trim
 * keeps. So a journal always has one of them. `is_journal` in managed-cursors.sql has the same rule.
 */
import type { EventQuery } from '../api/read-api.js'

export const journalMarks: EventQuery = [
  { types: ['Created'] },
  { types: ['Swept'], tags: ['journal:swept'] },
]

export interface MarkEvent {
  readonly type?: string | undefined
  readonly tags: readonly string[]
  readonly payload: { readonly length: number }
}

/** Takes the topic's first event that matches `journalMarks`. A program's own `Created` has a payload or tags. */
export function isJournalMark(event: MarkEvent | undefined): boolean {
  if (event === undefined) return false
  return event.type === 'Swept' || (event.payload.length === 0 && event.tags.length === 0)
}
