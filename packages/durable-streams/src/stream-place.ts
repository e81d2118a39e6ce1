/**
 * Places in a stream. An offset of the protocol is the place of an event in the log: its id, which
 * ascends in the whole log, and its sequence, which shows whether events after it were removed.
 */

/** The place of an event. Reading continues after it. */
export interface Place {
  readonly id: bigint
  readonly sequence: number
}

/** Before the first event. */
export const beginning: Place = { id: 0n, sequence: 0 }

/** Writes a place so that texts have the same order as places. */
export function offsetOf({ id, sequence }: Place): string {
  return `${String(id).padStart(20, '0')}_${String(sequence).padStart(16, '0')}`
}

/** Returns undefined for a text that is no offset. */
export function placeOfOffset(offset: string): Place | undefined {
  const [, id, digits] = /^(\d{16,20})_(\d{16})$/.exec(offset) ?? []
  const sequence = Number(digits)
  if (id === undefined || !Number.isSafeInteger(sequence)) return undefined
  return { id: BigInt(id), sequence }
}

export function isSamePlace(one: Place, other: Place): boolean {
  return one.id === other.id && one.sequence === other.sequence
}

/** Expects a topic to end here. A sequence would also fit a later topic of the same name. */
export function expectationOf({ id }: Place): bigint | 'empty' {
  return id === 0n ? 'empty' : id
}
