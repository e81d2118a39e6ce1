/** Turns producers, scheduled events and reports of projections from rows into core's records, and back. */
import type { EventQueryItem, ProjectionState, ReadTopics } from '@goethe/core/internal/api'
import { allTopics, checkQuery, checkReadTopics } from '@goethe/core/internal/arguments'
import { HashedQuery } from '@goethe/core/internal/cursor'
import {
  BytePool,
  ProducerResults,
  type RecordType,
  type StoredReport,
  decodeWaiting,
  encodeCursor,
  encodeWaiting,
  newCursor,
} from '@goethe/core/internal/format'
import { reportConsumer, reportedQuery } from '@goethe/core/internal/reports'
import { textOfId } from '../database/ids.js'
import { searchOf } from '../database/search.js'
import type { ListedError } from '../operations/reports.js'
import type { ListedScheduled } from '../operations/schedule.js'
import { digestOf } from '../reports/projection-reports.js'
import { conditionOf } from '../schedule/changes.js'
import { contentOf } from '../schedule/scheduled-events.js'

export interface NamedRecord {
  readonly type: RecordType
  readonly topic: string
  readonly name: string
  readonly bytes: Uint8Array
}

/** An item of a query as the tables have it. */
export interface ItemRow {
  readonly types?: string[] | null
  readonly tags?: string[] | null
}

type ResultRow = [sequence: number, firstId: string, firstSequence: number, count: number]

interface ReportRow {
  readonly names: string
  readonly search: ItemRow & { readonly items?: readonly ItemRow[] }
  readonly version: number
  readonly state: ProjectionState
  readonly lastId: string
  readonly updatedAt: string
  readonly hasHeartbeats: boolean
  readonly error: ListedError | null
  readonly message: string | null
}

export function exportedProducer([topic, name, rows]: [string, string, ResultRow[]]): NamedRecord {
  const results = rows.map(([producerSequence, firstId, firstSequence, count]) => {
    return { producerSequence, firstId: BigInt(firstId), firstSequence, count }
  })
  return { type: 'producer', topic, name, bytes: ProducerResults.none.with(results) }
}

export function rowsOfProducer({ topic, name, bytes }: NamedRecord): object[] {
  return new ProducerResults(bytes).all().map((result) => ({
    topic,
    producer: name,
    sequence: result.producerSequence,
    first_id: textOfId(result.firstId),
    first_sequence: result.firstSequence,
    count: result.count,
  }))
}

export function exportedScheduled(row: ListedScheduled): NamedRecord {
  const bytes = encodeWaiting(new BytePool(false), row, contentOf(row))
  return { type: 'waiting', topic: row.topic, name: row.key, bytes }
}

export function rowOfScheduled({ topic, name, bytes }: NamedRecord): object {
  const { atMs, order, payload, attributes, unless, recurrence } = decodeWaiting(bytes)
  return {
    topic,
    key: name,
    at_ms: atMs,
    number: order,
    type: attributes?.type,
    tags: attributes?.tags ?? [],
    metadata: attributes?.metadataJson,
    payload: Buffer.from(payload).toString('base64'),
    recurrence: recurrence && JSON.stringify(recurrence),
    ...conditionOf({ topic, unless }),
  }
}

export function exportedReport(row: ReportRow): NamedRecord {
  const { search, version, state, error, message } = row
  const { name, topics } = JSON.parse(row.names) as { name: string; topics: ReadTopics }
  const report: StoredReport = {
    ...{ name, topics, version, state, lastId: BigInt(row.lastId) },
    query: reportedQuery(hashedTextOf(search.items ?? [search])),
    hasInstance: row.hasHeartbeats,
    error: error
      ? {
          at: BigInt(error.at),
          attempts: error.attempts,
          message: message === null ? undefined : (JSON.parse(message) as string),
          event: error.event && { ...error.event, id: BigInt(error.event.id) },
        }
      : undefined,
  }
  const record = { ...newCursor(allTopics), updatedAt: BigInt(row.updatedAt), report }
  const bytes = encodeCursor(allTopics, record)
  return { type: 'cursor', topic: allTopics, name: reportConsumer(topics, name), bytes }
}

/** An export has only hashes of the query's tags, so the lag counts by types until the next report. */
export async function rowOfReport(report: StoredReport, updatedAt: bigint): Promise<object> {
  const { name, topics, version, state, query, error } = report
  const names = JSON.stringify({ name, topics })
  const event = error?.event && { ...error.event, id: textOfId(error.event.id) }
  return {
    ...{ key: await digestOf(names), names, version, state },
    search: searchOf(checkReadTopics(topics), new HashedQuery(query).wider, query !== ''),
    last_id: textOfId(report.lastId),
    updated_at: textOfId(updatedAt),
    has_heartbeats: report.hasInstance,
    error: error && { at: textOfId(error.at), attempts: error.attempts, event },
    message: JSON.stringify(error?.message),
  }
}

/** The query as core's records have it. */
export function hashedTextOf(items: readonly ItemRow[]): string {
  const match = items.map(({ types, tags }): EventQueryItem => {
    return { ...(types && { types }), ...(tags && { tags }) }
  })
  return HashedQuery.of(checkQuery(match)).text
}
