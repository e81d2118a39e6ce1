/** `@goethe/cluster/repair`: repairs a directory, which may be a member's. It loads no code for the network. */
import { takeNumber, viewOf } from '@goethe/core/internal/format'
import {
  type MemberRemains,
  type RepairOptions,
  type RepairReport,
  repairLog as repairStore,
} from '@goethe/store'
import { decodeChecked } from './disk/whole-file.js'
import type { JournalHead } from './journal/journal-records.js'
import { appliedKey, entryKey, headKey, logPrefix } from './member-keys.js'
import { decodeOperations } from './operation-codec.js'

/** Repairs as the store does, and also applies the journal of a member. */
export function repairLog(directory: string, options: RepairOptions): Promise<RepairReport> {
  return repairStore(directory, options, { logPrefix, applyJournal })
}

/**
 * The cluster may have acknowledged entries that the member had not applied, and the others are a second
 * copy of its last writes.
 */
async function applyJournal({ report, read, write }: MemberRemains): Promise<void> {
  const stored = await read(headKey)
  const head = stored && decodeChecked(stored)
  if (head === undefined) {
    const message =
      'The store has no readable journal, so writes that the member had not applied are left out'
    report.unknown.push({ message })
    return
  }
  const { base, ends } = JSON.parse(head) as JournalHead
  const last = (ends.at(-1) ?? base).lsn
  const note = await read(appliedKey)
  const applied = note === undefined ? base.lsn : takeNumber(viewOf(note), 0)
  if (last < applied) return
  // An applied entry counts only with all later ones, which may have replaced what it wrote.
  let first = applied + 1
  while (first - 1 > base.lsn && (await read(entryKey(first - 1))) !== undefined) first--
  let missing = 0
  for (let lsn = first; lsn <= last; lsn++) {
    const entry = await read(entryKey(lsn))
    if (entry === undefined) missing++
    else await apply(entry, write)
  }
  if (missing > 0)
    report.unknown.push({
      message: `Lost entries of the journal that were not applied: ${missing}`,
    })
  if (last - missing > applied) {
    const message = `The log has the journal's entries ${applied + 1} to ${last}, which the cluster may not have acknowledged`
    report.changes.push({ message })
  }
}

async function apply(entry: Uint8Array, write: MemberRemains['write']): Promise<void> {
  for (const operation of decodeOperations(entry)) {
    const key = Buffer.concat([Buffer.from(logPrefix), operation.key])
    await write(key, operation.type === 'put' ? operation.value : undefined)
  }
}
