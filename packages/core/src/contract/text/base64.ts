declare function btoa(binary: string): string
declare function atob(text: string): string

/**
 * Bytes encoded at a time: a multiple of 3, so that the pieces join without padding, and small
 * enough for the arguments of one call.
 */
const pieceLength = 3 * 4096

/** Encodes bytes in base64 (RFC 4648, with padding), in any runtime. */
export function base64(bytes: Uint8Array): string {
  let text = ''
  for (let at = 0; at < bytes.length; at += pieceLength) {
    // To spread the bytes would call an iterator for each.
    const piece = bytes.subarray(at, at + pieceLength)
    text += btoa(Reflect.apply(String.fromCharCode, undefined, piece) as string)
  }
  return text
}

/** Throws if the text is not base64. */
export function bytesOfBase64(text: string): Uint8Array {
  const binary = atob(text)
  const bytes = new Uint8Array(binary.length)
  for (let at = 0; at < bytes.length; at++) bytes[at] = binary.charCodeAt(at)
  return bytes
}
