import {
  type CursorCatalog,
  type CursorManager,
  managerOf,
  mayBeManaged,
} from '@goethe/core/internal/cursor'
import { useAnswer } from './use-answer.js'
import type { EventPage } from '../server/answers.js'
import { type CursorName, cursorsPathOf, keyOf, loadCursors, maySee } from '../server/cursors.js'
import { pathOf } from '../server/path.js'
import { type RequestOptions, call } from '../server/request.js'
import { may } from '../server/rights.js'

type Projections = Awaited<ReturnType<CursorCatalog['projections']>>

/**
 * The manager of a cursor is the projection or the workflow journal that it belongs to. It is null if there is none,
 * and undefined while that is unknown.
 */
export function useManager(cursor: CursorName): CursorManager | null | undefined {
  const mayBe = mayBeManaged(cursor.consumer)
  const { result } = useAnswer(mayBe ? keyOf(cursor) : undefined, {
    load: async (_key, options) => (await managerOf(catalogOf(options), cursor)) ?? null,
  })
  return mayBe ? result : null
}

function catalogOf(options: RequestOptions): CursorCatalog {
  return {
    cursors: async ({ topic }) =>
      maySee({ topic, consumer: '' })
        ? (await loadCursors(cursorsPathOf({ topic }), options)).cursors
        : [],
    projections: async () =>
      (await call<{ projections: Projections }>(pathOf(['v1', 'projections']), options))
        .projections,
    read: (topics, { match, limit }) => ({
      async toArray() {
        const topic = [topics].flat()[0] as string
        if (!may('read', topic)) return []
        const query = { match: JSON.stringify(match), limit }
        const path = pathOf(['v1', 'topics', topic, 'events'], query)
        const { events } = await call<EventPage>(path, options)
        return events.map(({ type, tags = [], payload, payloadBase64 }) => ({
          type,
          tags,
          payload: payload ?? payloadBase64 ?? '',
        }))
      },
    }),
  }
}
