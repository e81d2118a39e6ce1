/** Keeps the bytes of a log in a store that has only text. docs/internals/storage.md has the format. */
import { bytesOfBase64 } from '../../contract/text/base64.js'
import { bytesOfText } from '../../contract/text/utf8.js'

/** A custom encoding, as abstract-level takes it. */
interface TextEncoding {
  readonly name: string
  readonly format: 'utf8'
  encode(bytes: Uint8Array): string
  decode(text: string): Uint8Array
}

/**
 * Encodes keys as printable ASCII in the same order. The prefix of the log's sublevel stays as it is, so the keys
 * remain inside that sublevel.
 */
export function textKeys(prefix: string): TextEncoding {
  const start = bytesOfText(prefix)
  return {
    name: 'goethe-key',
    format: 'utf8',
    encode: (key) =>
      key.subarray(start.length).reduce((text, byte) => text + escaped(byte), prefix),
    decode(text) {
      const bytes = [...start]
      for (const [part] of text.slice(prefix.length).matchAll(/[ ~]..|./g)) {
        bytes.push(part.length === 1 ? part.charCodeAt(0) : Number.parseInt(part.slice(1), 16))
      }
      return new Uint8Array(bytes)
    },
  }
}

export const textValues: TextEncoding = {
  name: 'goethe-value',
  format: 'utf8',
  encode: (bytes) => bytes.toBase64(),
  // Empty bytes fail their checksum, so the log reports the damage and can read on behind it.
  decode(text) {
    try {
      return bytesOfBase64(text)
    } catch {
      return new Uint8Array(0)
    }
  },
}

/** The space sorts before all characters that stand for themselves, and the tilde after them. */
function escaped(byte: number): string {
  if (byte > 0x20 && byte < 0x7e) return String.fromCharCode(byte)
  return (byte <= 0x20 ? ' ' : '~') + byte.toString(16).padStart(2, '0')
}
