/**
 * Applies the journal of a cluster member to the remains of its store. The cluster may have acknowledged
 * entries that the member had not applied, and the others are a second copy of its last writes.
 * docs/journal.md describes the keys.
 */
import { type Remains, takeNumber, viewOf } from '@goethe/core/contract'
import { decodeOperations } from '../group.js'
import type { Original } from './original.js'
import type { Versions } from './versions.js'

/** The sublevels of a member's database. */
export const memberPrefixes = { log: '!store!', journal: '!cluster!' } as const

interface JournalHead {
  readonly base: { readonly lsn: number }
  readonly ends: readonly { readonly lsn: number }[]
}

/** The checksum and the space before the JSON of the head. */
const headStart = 9

export async function applyJournal(
  original: Original,
  versions: Versions,
  journal: Remains,
): Promise<void> {
  const { report } = original
  const read = async (key: Uint8Array): Promise<Uint8Array | undefined> =>
    (await journal.get(key)).read()
  if ((await original.list('..')).includes('damaged')) {
    original.noteUnknown(
      '../damaged',
      'The member has set these files aside. They may have more events: repair this folder too',
    )
  }
  const head = await read(Buffer.from('journal'))
  if (head === undefined) {
    const message =
      'The store has no readable journal, so writes that the member had not applied are left out'
    report.unknown.push({ message })
    return
  }
  const { base, ends } = JSON.parse(Buffer.from(head).toString('utf8', headStart)) as JournalHead
  const last = (ends.at(-1) ?? base).lsn
  const note = await read(Buffer.from('applied'))
  const applied = note === undefined ? base.lsn : takeNumber(viewOf(note), 0)
  if (last < applied) return
  // An applied entry counts only with all later ones, which may have replaced what it wrote.
  let first = applied + 1
  while (first - 1 > base.lsn && (await read(entryKey(first - 1))) !== undefined) first--
  let missing = 0
  for (let lsn = first; lsn <= last; lsn++) {
    const entry = await read(entryKey(lsn))
    if (entry === undefined) missing++
    else await apply(versions, entry)
  }
  await versions.flush()
  if (missing > 0)
    report.unknown.push({
      message: `Lost entries of the journal that were not applied: ${missing}`,
    })
  if (last - missing > applied) {
    const message = `The log has the journal's entries ${applied + 1} to ${last}, which the cluster may not have acknowledged`
    report.changes.push({ message })
  }
}

/** An entry has its operations in the format of a group. */
async function apply(versions: Versions, entry: Uint8Array): Promise<void> {
  for (const operation of decodeOperations(entry)) {
    const content = operation.type === 'put' ? operation.value : undefined
    const key = Buffer.concat([Buffer.from(memberPrefixes.log), operation.key])
    await versions.change(key, content?.length ?? 0, (known) => {
      known.segment = { content, group: Infinity, isErased: false }
    })
  }
}

function entryKey(lsn: number): Buffer {
  const number = Buffer.alloc(8)
  number.writeBigUInt64BE(BigInt(lsn))
  return Buffer.concat([Buffer.from('entry:'), number])
}
