/**
 * A scheduled event gets its id only when it is due. If its metadata begins with this field, the log replaces the zeros
 * with its last id at the write that schedules the event. If `$keepsFormer` follows, the event does not replace
 * one that waits under its key. Workflows use both for their starts. `change_waiting` does it in PostgreSQL.
 */
import { EventAttributes } from '../api/event-attributes.js'
import type { CheckedSchedule } from '../append/append-part.js'

const zeros = '00000000000000000000'

export const scheduledStartMetadata = { $scheduledAfter: zeros, $keepsFormer: true } as const

export function keepsFormer({ attributes }: CheckedSchedule): boolean {
  const start = `{"$scheduledAfter":"${zeros}","$keepsFormer":true`
  return attributes?.metadataJson?.startsWith(start) === true
}

export function withScheduledAfter(event: CheckedSchedule, lastId: bigint): CheckedSchedule {
  const { attributes } = event
  if (!attributes?.metadataJson?.startsWith(`{"$scheduledAfter":"${zeros}"`)) return event
  const metadata = attributes.metadataJson.replace(
    zeros,
    String(lastId).padStart(zeros.length, '0'),
  )
  return { ...event, attributes: new EventAttributes(attributes.type, attributes.tags, metadata) }
}
