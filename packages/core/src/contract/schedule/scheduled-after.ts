/**
 * A scheduled event gets its id only when it is due. If its metadata begins with this field, the log replaces the zeros
 * with its last id at the write that schedules the event. Workflows use that. `change_waiting` does it in PostgreSQL.
 */
import { EventAttributes } from '../api/event-attributes.js'
import type { CheckedSchedule } from '../append/append-part.js'

export const blankScheduledAfter = { $scheduledAfter: '00000000000000000000' } as const

export function withScheduledAfter(event: CheckedSchedule, lastId: bigint): CheckedSchedule {
  const { attributes } = event
  const zeros = blankScheduledAfter.$scheduledAfter
  if (!attributes?.metadataJson?.startsWith(`{"$scheduledAfter":"${zeros}"`)) return event
  const metadata = attributes.metadataJson.replace(
    zeros,
    String(lastId).padStart(zeros.length, '0'),
  )
  return { ...event, attributes: new EventAttributes(attributes.type, attributes.tags, metadata) }
}
