/** Writes a journal in format 1, so that a version that knows no other one can run the member again. */
import { randomInt } from 'node:crypto'
import type { EpochHistory } from '../../replica/epoch-history.js'
import type { Disk } from '../../disk/disk.js'
import { type JournalMeta, writeMeta } from '../journal-meta.js'
import type { StoredEntry } from '../stored-entry.js'
import { encodeGroup } from './group.js'
import { encodeFileHeader } from './file-header.js'
import { journalFileName } from '../earlier-files.js'

interface Source {
  readonly meta: JournalMeta
  readonly epochs: EpochHistory
  read(lsn: number, bytesMax: number): Promise<StoredEntry[]>
}

const groupBytes = 1024 * 1024
const groupsPerFile = 16

/** The files count from the moment in which `meta` names them. A crash before leaves the journal as it is. */
export async function writeFiles(disk: Disk, source: Source): Promise<void> {
  const { meta, epochs } = source
  const durable = { segment: 0, offset: 0 }
  let previous = epochs.base
  do {
    const number = ++durable.segment
    const salt = randomInt(2 ** 32)
    const parts = [encodeFileHeader({ number, salt, previous })]
    while (previous.lsn < epochs.last.lsn && parts.length <= groupsPerFile) {
      const entries = await source.read(previous.lsn + 1, groupBytes)
      parts.push(encodeGroup(entries, salt))
      previous = entries.at(-1)!
    }
    const file = await disk.open(journalFileName(number), true)
    try {
      await file.write(0, parts)
      await file.sync()
    } finally {
      await file.close()
    }
    durable.offset = parts.reduce((sum, { length }) => sum + length, 0)
  } while (previous.lsn < epochs.last.lsn)
  await disk.syncDirectory()
  await writeMeta(disk, { format: 1, storeId: meta.storeId, facts: meta.facts, first: 1, durable })
}
