/**
 * Decides how a file ends: cleanly, with a group that a crash cut off, or with damage. The
 * journal removes a cut-off group, because it never became durable and nobody got an
 * acknowledgement for it. It must not remove a damaged group that was durable: the member would
 * forget entries that it has acknowledged (see Alagappan et al., Protocol-Aware Recovery for
 * Consensus-Based Storage, FAST 2018).
 */
import { isCutOff } from '@goethe/store'
import { decodeGroupHeader, groupBytes, groupHeaderBytes } from './group.js'

/** The first bytes of every group, of either kind. */
const magic = new TextEncoder().encode('gj.')

/** Classifies the bytes from `at` on, where no intact group begins. */
export function tailAt(bytes: Uint8Array, at: number, salt: number): 'end' | 'torn' | 'damaged' {
  if (at === bytes.length) return 'end'
  if (groupBehind(bytes, at, salt)) return 'damaged'
  const header = decodeGroupHeader(bytes, at, salt)
  const end = at + (header === undefined ? groupHeaderBytes : groupBytes(header))
  return isCutOff(bytes, at, end) ? 'torn' : 'damaged'
}

/** Returns true if an intact group header begins anywhere after `at`. */
function groupBehind(bytes: Uint8Array, at: number, salt: number): boolean {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  // The body of the group may contain bytes that look like a header, but not with this file's
  // salt.
  for (let from = at + 1; ; from++) {
    from = buffer.indexOf(magic, from)
    if (from < 0) return false
    if (decodeGroupHeader(bytes, from, salt) !== undefined) return true
  }
}
