/**
 * Positions in a stream. An offset of the protocol is the position of an event in the log: its id, which
 * ascends in the whole log, and its sequence, which shows whether events after it were removed.
 */

/** The position of an event. Reading continues after it. */
export interface StreamPosition {
  readonly id: bigint
  readonly sequence: number
}

/** Before the first event. */
export const beginning: StreamPosition = { id: 0n, sequence: 0 }

/** Writes a position so that texts have the same order as positions. */
export function offsetOf({ id, sequence }: StreamPosition): string {
  return `${String(id).padStart(20, '0')}_${String(sequence).padStart(16, '0')}`
}

/** Returns undefined for a text that is no offset. */
export function positionOfOffset(offset: string): StreamPosition | undefined {
  const [, id, digits] = /^(\d{16,20})_(\d{16})$/.exec(offset) ?? []
  const sequence = Number(digits)
  if (id === undefined || !Number.isSafeInteger(sequence)) return undefined
  return { id: BigInt(id), sequence }
}

export function isSamePosition(one: StreamPosition, other: StreamPosition): boolean {
  return one.id === other.id && one.sequence === other.sequence
}

/** Expects a topic to end here. A sequence would also fit a later topic of the same name. */
export function expectationOf({ id }: StreamPosition): bigint | 'empty' {
  return id === 0n ? 'empty' : id
}
