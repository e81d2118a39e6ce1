/** Refuses a bigint that is a time in the wrong unit, such as `BigInt(Date.now())`. As an id, it is in 1970. */
import { ArgumentError } from '../errors.js'
import { blocksOfCommit } from '../store/commit-blocks.js'
import { trailingId } from '../store/keyspace.js'
import type { Store } from '../store/store.js'

const secondsMin = BigInt(Date.UTC(2005, 0, 1) / 1000)
const secondsMax = BigInt(Date.UTC(2100, 0, 1) / 1000)
const units = { seconds: 1n, milliseconds: 1000n, microseconds: 1_000_000n }

/** Ids from here on cannot be mistaken: 17 February 1970. */
const plainIdMin = secondsMax * units.microseconds

/** Returns a promise only for a doubtful id. It rejects with ArgumentError unless the log begins that early. */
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
  const names = await blocksOfCommit(store, first)
  const ids = [
    trailingId(first[0]),
    ...names.map(({ lastId, merged }) => merged?.firstId ?? lastId),
  ]
  if (ids.some((stored) => stored < plainIdMin)) return
  throw new ArgumentError(
    `A bigint is an id in UNIX nanoseconds, but ${id} looks like ${unit}; a time is a Date`,
  )
}
