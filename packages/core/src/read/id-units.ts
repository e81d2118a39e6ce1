/** Refuses a bigint that is a time in the wrong unit, such as `BigInt(Date.now())`. As an id, it is in 1970. */
import { ArgumentError } from '../errors.js'
import { decodeTopicRecord } from '../format/topic-record.js'
import { trailingId } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { decoded } from '../store/stored-entry.js'

const secondsMin = BigInt(Date.UTC(2005, 0, 1) / 1000)
const secondsMax = BigInt(Date.UTC(2100, 0, 1) / 1000)
const units = { seconds: 1n, milliseconds: 1000n, microseconds: 1_000_000n }

/** Ids from here on cannot be mistaken: 17 February 1970. */
const plainIdMin = secondsMax * units.microseconds

/** Returns a promise only for a doubtful id. It rejects with ArgumentError unless a topic began that early. */
export function checkIdUnit(store: Store, id: bigint | undefined): Promise<void> | undefined {
  // Whole milliseconds come from a Date.
  if (id === undefined || id >= plainIdMin || id % 1_000_000n === 0n) return undefined
  const unit = Object.entries(units).find(([, perSecond]) => {
    return id >= secondsMin * perSecond && id < secondsMax * perSecond
  })
  return unit && checkEarlyLog(store, id, unit[0])
}

async function checkEarlyLog(store: Store, id: bigint, unit: string): Promise<void> {
  const first = await store.first(store.keyspaces.commits.range())
  if (first === undefined) return
  if (trailingId(first[0]) < plainIdMin) return
  // A program may have kept the id of an event that is trimmed by now.
  for await (const [, value] of store.scan(store.keyspaces.topics.range())) {
    const record = decoded(() => decodeTopicRecord(value))
    if (record instanceof Error || record.createdId < plainIdMin) return
  }
  throw new ArgumentError(
    `A bigint must be an id in UNIX nanoseconds, but ${id} looks like ${unit}; pass a time as a Date`,
  )
}
