/** Refuses a bigint that is a time in the wrong unit, such as `BigInt(Date.now())`. As an id, it is in 1970. */
import { plainIdMin, unitMistake } from '../../contract/arguments/id-unit.js'
import type { ArgumentError } from '../../contract/errors.js'
import { decodeTopicRecord } from '../../contract/format/topic-record.js'
import { trailingId } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { decoded } from '../store/stored-entry.js'

/** Returns a promise only for a doubtful id. It rejects with ArgumentError unless a topic began that early. */
export function checkIdUnit(store: Store, id: bigint | undefined): Promise<void> | undefined {
  const mistake = unitMistake(id)
  return mistake && checkEarlyLog(store, mistake)
}

async function checkEarlyLog(store: Store, mistake: ArgumentError): Promise<void> {
  const first = await store.first(store.keyspaces.commits.range())
  if (first === undefined) return
  if (trailingId(first[0]) < plainIdMin) return
  // A program may have kept the id of an event that is trimmed by now.
  for await (const [, value] of store.scan(store.keyspaces.topics.range())) {
    const record = decoded(() => decodeTopicRecord(value))
    if (record instanceof Error || record.createdId < plainIdMin) return
  }
  throw mistake
}
