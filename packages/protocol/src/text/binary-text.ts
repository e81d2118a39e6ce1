/**
 * Decodes bytes written as text. Node's Buffer skips invalid characters; these functions return
 * undefined for them.
 */

/** Decodes a text in base64 (RFC 4648, with padding). */
export function bytesOfBase64(text: string): Uint8Array | undefined {
  if (text.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(text)) return undefined
  return Buffer.from(text, 'base64')
}

/** Decodes a text in hexadecimal. */
export function bytesOfHex(text: string): Uint8Array | undefined {
  if (text.length % 2 !== 0 || !/^[0-9a-f]*$/i.test(text)) return undefined
  return Buffer.from(text, 'hex')
}
