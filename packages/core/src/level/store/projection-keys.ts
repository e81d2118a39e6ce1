/**
 * The reports of projections are entries of the `cursors` sublevel, as cursors over all topics. So
 * exports, replicas, repairs and earlier versions keep them as they keep cursors.
 */
import { allTopics } from '../../contract/arguments/cursor-topics.js'
import type { EventSpan } from './erasure-records.js'
import { type KeyRange, compareBytes, within } from './keyspace.js'
import type { Store } from './store.js'
import type { ReadTopics } from '../../contract/api/read-api.js'
import { reportConsumer, reportConsumerPrefix } from '../../contract/reports/report-rules.js'

type Keyed = Pick<Store, 'keyspaces'>

/** In a pending erasure, this stands for the error messages in earlier reports. */
export const reportsSpan: EventSpan = { topic: allTopics, firstId: 0n, lastId: 0n }

export function reportKey({ keyspaces }: Keyed, topics: ReadTopics, name: string): Uint8Array {
  return keyspaces.cursors.nameKey(allTopics, reportConsumer(topics, name))
}

/** Has all reports, and perhaps cursors with similar names. */
export function reportsRange({ keyspaces }: Keyed): Required<Pick<KeyRange, 'gte' | 'lt'>> {
  return within(keyspaces.cursors.nameKey(allTopics, reportConsumerPrefix))
}

export function isReportKey(store: Keyed, key: Uint8Array): boolean {
  const { gte, lt } = reportsRange(store)
  if (compareBytes(key, gte) < 0 || compareBytes(key, lt) >= 0) return false
  return store.keyspaces.cursors.names(key).topic === allTopics
}
