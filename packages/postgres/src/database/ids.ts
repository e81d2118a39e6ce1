import { msOfTime } from '@goethe/core/internal/basics'

/** The highest value of PostgreSQL's bigint. No id reaches it before the year 2262. */
export const idMax: bigint = 2n ** 63n - 1n

/** Before this time, the database counts on in milliseconds; see early-times.sql. */
const countedNsMin = -9_000_000_000_000_000_000n
const countedMsMin = countedNsMin / 1_000_000n

/** An id or a time as a request carries it. A higher one than `idMax` means the same as that: it is after all events. */
export function textOfId(id: bigint): string {
  if (id < countedNsMin) return String(countedNsMin + BigInt(msOfTime(id)) - countedMsMin)
  return String(id < idMax ? id : idMax)
}
