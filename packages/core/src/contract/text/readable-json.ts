/** JSON for people. A bigint becomes its digits, a Map its pairs, a Set a list, and bytes base64. Undefined has no text. */
export function readableJson(value: unknown, indent?: number): string | undefined {
  return JSON.stringify(value, readablePart, indent)
}

function readablePart(this: Record<string, unknown>, key: string, part: unknown): unknown {
  // `part` is the result of `toJSON`, which makes a list of numbers of a Buffer.
  const own = this[key]
  if (own instanceof ArrayBuffer) return new Uint8Array(own).toBase64()
  if (ArrayBuffer.isView(own))
    return new Uint8Array(own.buffer, own.byteOffset, own.byteLength).toBase64()
  if (own instanceof Map || own instanceof Set) return [...own]
  const isLost = typeof part === 'bigint' || (typeof part === 'number' && !Number.isFinite(part))
  return isLost ? String(part) : part
}
