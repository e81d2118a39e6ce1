/** Payloads as text, for formats that cannot have bytes. */

// Keeps a byte order mark, so that a program that appends the text again stores the same bytes.
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

/** Returns undefined for bytes that are not UTF-8. */
export function textOf(payload: Uint8Array): string | undefined {
  try {
    return decoder.decode(payload)
  } catch {
    return undefined
  }
}

export function base64Of({ buffer, byteOffset, byteLength }: Uint8Array): string {
  return Buffer.from(buffer, byteOffset, byteLength).toString('base64')
}

/**
 * Keeps JSON as it was written, except for line breaks. Formatting the parsed value again would lose
 * digits of its numbers.
 */
export function onOneLine(json: string): string {
  return json.replaceAll(/[\r\n]+/g, ' ')
}
