/**
 * A journal of format 1 has its entries in files. A member copies them when it starts.
 *
 * The files are numbered, and the meta record calls such a number a `segment`. It says up to where they were durable. A
 * file has *groups*, each of which is one write: either entries, or a restart, which drops the entries from its
 * `firstLsn` on. An `lsn` is the number of an entry.
 */
import type { GoetheError } from '@goethe/core'
import type { EpochHistory } from '../../replica/epoch-history.js'
import { type JournalPosition, origin } from '../../replica/position.js'
import type { Disk } from '../../disk/disk.js'
import type { EarlierMeta } from '../journal-meta.js'
import { damagedJournal } from '../journal-records.js'
import type { StoredEntry } from '../stored-entry.js'
import { readWhole } from '../../disk/whole-file.js'
import { type Group, decodeGroup, groupBytes } from './group.js'
import { decodeFileHeader, fileHeaderBytes } from './file-header.js'
import { journalFileName, journalFileNumber } from '../earlier-files.js'
import { tailAt } from './tail.js'

interface Target {
  readonly epochs: EpochHistory
  append(entries: readonly StoredEntry[]): Promise<void>
  truncate(lsn: number): Promise<void>
  reset(position: JournalPosition): Promise<void>
}

/** Groups whose entries share a write. */
const groupsMax = 1000

/** Replaces the entries of a journal by those in the files. Rejects with GOETHE_CORRUPT. */
export async function copyFiles(
  disk: Disk,
  { first, durable }: EarlierMeta,
  target: Target,
): Promise<void> {
  const last = Math.max(
    durable.segment,
    ...(await disk.list()).map((name) => journalFileNumber(name) ?? 0),
  )
  await target.reset(origin)
  for (let number = first; number <= last; number++) {
    const bytes = await readWhole(disk, journalFileName(number))
    if (bytes === undefined) throw damagedJournal(`its file ${journalFileName(number)} is missing`)
    const file = decodeFile(
      bytes,
      number,
      number === last,
      number === durable.segment ? durable.offset : 0,
    )
    if (file === undefined) return
    const { lsn, epoch } = file.previous
    if (number === first) await target.reset(file.previous)
    else if (lsn !== target.epochs.last.lsn || epoch !== target.epochs.last.epoch) {
      throw damagedAt(
        number,
        0,
        `it begins after entry ${lsn} of epoch ${epoch}, which is not the last of the file before`,
      )
    }
    await copyGroups(file.groups, target)
  }
}

export async function removeFiles(disk: Disk): Promise<void> {
  for (const name of await disk.list())
    if (journalFileNumber(name) !== undefined) await disk.remove(name)
}

async function copyGroups(groups: readonly Group[], target: Target): Promise<void> {
  const waiting: Group[] = []
  const append = (): Promise<void> =>
    target.append(waiting.splice(0).flatMap(({ entries }) => entries))
  for (const group of groups) {
    if (group.kind === 'entries') {
      if (waiting.push(group) === groupsMax) await append()
      continue
    }
    await append()
    const { epochs } = target
    // A restart names the entry that it follows. If the journal lacks that entry, it begins anew after it.
    const [lsn, epoch] = [group.firstLsn - 1, group.entries[0]!.epoch]
    const isHere = lsn >= epochs.base.lsn && lsn <= epochs.last.lsn && epochs.epochAt(lsn) === epoch
    await (isHere ? target.truncate(lsn) : target.reset({ lsn, epoch }))
  }
  await append()
}

/** Leaves out what a crash has cut off in the last file. Returns undefined if that is all of it. */
function decodeFile(
  bytes: Uint8Array,
  number: number,
  isLast: boolean,
  durableBytes: number,
): { previous: JournalPosition; groups: Group[] } | undefined {
  const header = decodeFileHeader(bytes)
  if (header?.number !== number) {
    // A crash has interrupted the creation of the file if its header lacks the last byte, or has a zero there.
    const isBegun = bytes.length <= fileHeaderBytes && !bytes[fileHeaderBytes - 1]
    if (isBegun && isLast && durableBytes === 0) return undefined
    throw damagedAt(number, 0, 'its header does not match its checksum or its name')
  }
  const groups: Group[] = []
  let at = fileHeaderBytes
  for (let group; (group = decodeGroup(bytes, at, header.salt)); at += groupBytes(group))
    groups.push(group)
  const tail = tailAt(bytes, at, header.salt)
  if (tail === 'damaged' || (tail === 'torn' && !isLast)) {
    throw damagedAt(number, at, 'the data there does not match its checksum')
  }
  if (at < durableBytes)
    throw damagedAt(number, at, `it ends there, but its first ${durableBytes} bytes were durable`)
  return { previous: header.previous, groups }
}

function damagedAt(number: number, offset: number, what: string): GoetheError {
  return damagedJournal(`in ${journalFileName(number)} at byte ${offset}, ${what}`)
}
