/** Payloads in JSON: as text if they are UTF-8, and otherwise in base64. */

// A byte order mark stays, so that the server stores the same bytes.
const decoder = new TextDecoder('utf-8', { ignoreBOM: true, fatal: true })

/** Returns undefined for bytes that are not UTF-8. */
export function textOfBytes(bytes: Uint8Array): string | undefined {
  try {
    return decoder.decode(bytes)
  } catch {
    return undefined
  }
}
