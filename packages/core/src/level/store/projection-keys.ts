/**
 * The reports of projections are entries of the `cursors` sublevel, as cursors over all topics. So
 * exports, replicas, repairs and earlier versions keep them as they keep cursors.
 */
import { allTopics } from '../../contract/arguments/cursor-topics.js'
import { contentHash } from '../../contract/format/content-hash.js'
import { bytesOfText } from '../../contract/text/utf8.js'
import type { EventSpan } from './erasure-records.js'
import { type KeyRange, compareBytes, within } from './keyspace.js'
import type { Store } from './store.js'

type Keyed = Pick<Store, 'keyspaces'>

const consumerPrefix = '.projection/'

/** In a pending erasure, this stands for the error messages in earlier reports. */
export const reportsSpan: EventSpan = { topic: allTopics, firstId: 0n, lastId: 0n }

/** The key has hashes, because the topics and the name may be longer than the name of a consumer. */
export function reportKey({ keyspaces }: Keyed, topicsText: string, name: string): Uint8Array {
  const hashes = [topicsText, name].map((text) => contentHash(bytesOfText(text)).toString(16))
  return keyspaces.cursors.nameKey(allTopics, consumerPrefix + hashes.join('-'))
}

/** Has all reports, and perhaps cursors with similar names. */
export function reportsRange({ keyspaces }: Keyed): Required<Pick<KeyRange, 'gte' | 'lt'>> {
  return within(keyspaces.cursors.nameKey(allTopics, consumerPrefix))
}

export function isReportKey(store: Keyed, key: Uint8Array): boolean {
  const { gte, lt } = reportsRange(store)
  if (compareBytes(key, gte) < 0 || compareBytes(key, lt) >= 0) return false
  return store.keyspaces.cursors.names(key).topic === allTopics
}
