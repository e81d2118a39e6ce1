/**
 * The same as `Uint8Array.fromBase64`, for code that runs for each event. That function allocates outside V8's heap,
 * and so takes three times as long for up to 64 bytes.
 */
export function bytesOfBase64(text: string): Uint8Array {
  const padding = text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0
  const bytes = new Uint8Array(Math.floor(((text.length - padding) * 3) / 4))
  const { read, written } = bytes.setFromBase64(text)
  // The length is wrong if the text has white space or is not base64.
  return read === text.length && written === bytes.length ? bytes : Uint8Array.fromBase64(text)
}
