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

export function bytesOfBase64(text: string): Uint8Array {
  const binary = atob(text)
  const bytes = new Uint8Array(binary.length)
  for (let at = 0; at < binary.length; at++) bytes[at] = binary.charCodeAt(at)
  return bytes
}
