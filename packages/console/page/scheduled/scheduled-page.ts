/** Reads a page of scheduled events, or searches their keys. */
import type { Selector } from '../parts/selector.js'
import { type QueryParameters, pathOf } from '../server/path.js'
import { type RequestOptions, call } from '../server/request.js'
import type { ScheduledEvent } from './scheduled-event.js'

export interface ScheduledPage {
  readonly events: readonly ScheduledEvent[]
  /** The `after` of the next page, if there may be one. */
  readonly next?: string | undefined
}

interface ScheduledQuery extends Selector {
  /** A key, or a part of one. */
  readonly key?: string | undefined
  readonly after?: string | undefined
}

const pageSize = 50
/** The server finds only a whole key in one topic. Any other search reads the schedule, so much at a time. */
const searchPageSize = 1000
const searchPagesMax = 20

export async function readScheduled(
  { topic, prefix, key, after }: ScheduledQuery,
  options: RequestOptions,
): Promise<ScheduledPage> {
  const read = async (query: QueryParameters): Promise<ScheduledPage['events']> =>
    (await call<ScheduledPage>(pathOf(['v1', 'scheduled'], { topic, prefix, ...query }), options))
      .events
  if (key === undefined) {
    const events = await read({ after, limit: pageSize })
    const isFull = events.length === pageSize || isLarge(events)
    return { events, next: isFull ? events.at(-1)!.position : undefined }
  }
  const events = topic !== undefined && after === undefined ? [...(await read({ key }))] : []
  let next = after
  for (let pages = 0; pages < searchPagesMax; pages++) {
    const page = await read({ after: next, limit: searchPageSize })
    if (page.length === 0) return { events }
    for (const event of page) {
      next = event.position
      const isListed = topic !== undefined && event.key === key
      if (!isListed && event.key.includes(key)) events.push(event)
      if (events.length === pageSize) return { events, next }
    }
  }
  return { events, next }
}

/** The server ends a page of large events early. */
function isLarge(events: readonly ScheduledEvent[]): boolean {
  return JSON.stringify(events).length > 500_000
}
