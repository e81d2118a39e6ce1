/** Writes a journal in format 1, as a member of release 0.13 with a pinned format does when it stops. */
import { randomInt } from 'node:crypto'
import { crc32 } from 'node:zlib'
import { putNumber, viewOf } from '@goethe/core/internal/format'
import type { Disk } from '../src/disk/disk.js'
import { journalFileName } from '../src/journal/earlier-files.js'
import { type FileHeader, fileHeaderBytes } from '../src/journal/format-1/file-header.js'
import { groupBytes, groupHeaderBytes } from '../src/journal/format-1/group.js'
import { type JournalMeta, writeMeta } from '../src/journal/journal-meta.js'
import type { StoredEntry } from '../src/journal/stored-entry.js'
import type { JournalPosition } from '../src/replica/position.js'

const entriesPerFile = 16
const entryHeaderBytes = 16
const end = 0xffffffff

/** `previous` is the position before the first entry. */
export async function writeFormat1(
  disk: Disk,
  { storeId, facts }: JournalMeta,
  previous: JournalPosition,
  entries: readonly StoredEntry[],
): Promise<void> {
  const durable = { segment: 0, offset: 0 }
  for (let at = 0; at === 0 || at < entries.length; at += entriesPerFile) {
    const number = ++durable.segment
    const salt = randomInt(2 ** 32)
    const parts = [
      encodeFileHeader({ number, salt, previous: entries[at - 1] ?? previous }),
      ...entries.slice(at, at + entriesPerFile).map((entry) => encodeGroup([entry], salt)),
    ]
    const file = await disk.open(journalFileName(number), true)
    await file.write(0, parts)
    await file.close()
    durable.offset = parts.reduce((sum, { length }) => sum + length, 0)
  }
  await writeMeta(disk, { format: 1, storeId, facts, first: 1, durable })
}

function encodeFileHeader({ number, salt, previous }: FileHeader): Uint8Array {
  const bytes = new Uint8Array(fileHeaderBytes)
  const view = viewOf(bytes)
  bytes.set(Buffer.from('goethe-j'))
  view.setUint32(8, 1, true)
  view.setUint32(12, salt, true)
  putNumber(view, 16, number)
  putNumber(view, 24, previous.lsn)
  putNumber(view, 32, previous.epoch)
  view.setUint32(40, crc32(bytes.subarray(0, 40)), true)
  view.setUint32(44, end, true)
  return bytes
}

/** Encodes one or more entries that follow each other. */
function encodeGroup(entries: readonly StoredEntry[], salt: number): Uint8Array {
  const bodyBytes = entries.reduce(
    (sum, { operations }) => sum + entryHeaderBytes + operations.length,
    0,
  )
  const bytes = new Uint8Array(groupBytes({ bodyBytes }))
  const view = viewOf(bytes)
  view.setUint32(0, 0x312e6a67, true)
  view.setUint32(4, bodyBytes, true)
  view.setUint32(8, entries.length, true)
  putNumber(view, 16, entries[0]!.lsn)
  const seed = crc32(bytes.subarray(0, 24), salt)
  view.setUint32(24, seed, true)
  view.setUint32(28, end, true)
  let at = groupHeaderBytes
  for (const { epoch, operations } of entries) {
    const next = at + entryHeaderBytes + operations.length
    view.setUint32(at, operations.length, true)
    putNumber(view, at + 8, epoch)
    bytes.set(operations, at + entryHeaderBytes)
    view.setUint32(at + 4, crc32(bytes.subarray(at + 8, next), seed), true)
    at = next
  }
  view.setUint32(at, end, true)
  return bytes
}
