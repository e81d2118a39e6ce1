/** Brings back the recurring events that a wrong clock has put far ahead. */
import type { Recurrence } from '@goethe/core/internal/api'
import { waitingPageBytesMax } from '@goethe/core/internal/basics'
import { type Setback, timeAfterSetback } from '@goethe/core/internal/schedule'
import type { Database } from '../database/database.js'
import { dueEventsMax } from '../limits.js'
import type { Move, Occurrence } from '../operations/schedule.js'
import { calendar } from './changes.js'
import { occurrenceName } from './plans.js'

export async function restartRecurrences(database: Database, setback: Setback): Promise<void> {
  const page = { prefix: '', limit: dueEventsMax, bytesMax: waitingPageBytesMax }
  for (let after = { afterMs: setback.afterMs, afterNumber: 0 }; ;) {
    const { events } = await database.ask('list_waiting', { ...page, ...after })
    const last = events.at(-1)
    if (last === undefined) return
    const moves = events.flatMap((event) => movesOf(event, setback))
    if (moves.length > 0) await database.change('move_recurring', { moves })
    after = { afterMs: last.atMs, afterNumber: last.order }
  }
}

function movesOf(event: Occurrence, setback: Setback): Move[] {
  if (event.recurrence === null) return []
  const recurrence = JSON.parse(event.recurrence) as Recurrence
  const atMs = timeAfterSetback(calendar, recurrence, event.atMs, setback)
  return atMs === undefined ? [] : [[event.topic, event.key, occurrenceName(event), atMs]]
}
