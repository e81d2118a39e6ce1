/** An id as a position. With fewer digits, the server would read it as a sequence. */
export function idText(id: bigint | string): string {
  return String(id).padStart(17, '0')
}

/** The time at which an event with this id was appended. */
export function timeOfId(id: string): string {
  return new Date(Number(BigInt(id) / 1_000_000n)).toISOString()
}
