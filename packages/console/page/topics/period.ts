/**
 * Turns the fields From and To into the `since` and `until` of a read. Those cannot tell apart events that have arrived
 * late and share a millisecond. So for such an event (`isLate`), the period also gets its exact place: its time and its
 * id.
 */
import { type Answer, useAnswer } from '../parts/use-answer.js'
import { idText } from '../server/ids.js'
import { comparePlaces } from '../server/places.js'
import type { RequestOptions } from '../server/request.js'
import { may } from '../server/rights.js'
import { type Boundary, boundaryOf, nanosecondsPerMs } from './boundary.js'
import type { EventFilter, Period } from './event-filter.js'

/** The period between From and To. `since` and `until` take no sequence and no cursor, so this looks those up. */
export function usePeriod(filter: EventFilter): Answer<Period> {
  const { topic, prefix, from, to } = filter
  const isReadable = topic === undefined || may('read', topic)
  return useAnswer(isReadable ? JSON.stringify([topic, prefix, from, to]) : undefined, {
    load: (_key, options) => loadPeriod(filter, options),
  })
}

async function loadPeriod(filter: EventFilter, options: RequestOptions): Promise<Period> {
  const { from, to } = filter
  const first = from === undefined ? undefined : await boundaryOf('From', from, filter, options)
  const end = to === undefined ? undefined : await boundaryOf('To', to, filter, options)
  if (first && end && end.kind !== 'end' && comparePlaces(first.place, end.place) >= 0)
    throw new Error('"From" must be earlier than "To". The period includes From, and excludes To')
  return { ...(first && sinceOf(first, from!)), ...(end && untilOf(end, to!)) }
}

/** A relative time counts from the server's clock, and stays relative in a copied command. */
function sinceOf({ kind, bound, place, isLate }: Boundary, text: string): Period {
  return { since: kind === 'time' ? text : idText(bound), ...(isLate && { sincePlace: place }) }
}

function untilOf({ kind, bound, place, isLate }: Boundary, text: string): Period {
  if (isLate) return { until: idText(bound + nanosecondsPerMs), untilPlace: place }
  return kind === 'end' ? {} : { until: kind === 'time' ? text : idText(bound) }
}
