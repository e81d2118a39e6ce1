/**
 * A store that has computed the CRC-32 of a value while it read it may tell so, and the log need not read all
 * bytes again. The checksum is not a property of the value: that would give the array another shape, and V8 reads
 * bytes several times slower in code that has met more than four shapes.
 */
const checksums = new WeakMap<Uint8Array, number>()

/** For a shorter value, computing the checksum again is just as quick. */
const bytesMin = 8192

export function noteCrc32(value: Uint8Array, checksum: number): void {
  if (value.length >= bytesMin) checksums.set(value, checksum)
}

export function knownCrc32(value: Uint8Array): number | undefined {
  return value.length < bytesMin ? undefined : checksums.get(value)
}
