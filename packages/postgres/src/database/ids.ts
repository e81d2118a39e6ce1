/** The highest value of PostgreSQL's bigint. No id reaches it before the year 2262. */
export const idMax: bigint = 2n ** 63n - 1n

/** An id as a request carries it. A higher one than `idMax` means the same as that: it is after all events. */
export function textOfId(id: bigint): string {
  return String(id < idMax ? id : idMax)
}
