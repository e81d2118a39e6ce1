import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Database, KeepFormat } from '@goethe/core'
import {
  type PinnedDirectory,
  PlainLevel,
  type SegmentLevel,
  hasSegments,
  hasSegmentsNow,
  logDatabase,
  replacedAtOpening,
} from '@goethe/store'
import { journalPrefix, logPrefix } from '../member-keys.js'

/** A crash during a snapshot can leave the store under its second name. */
const storeNames = ['store', 'outgoing']

/**
 * Creates the database of a member's store. The member has locked its directory, and has the log in a sublevel. The
 * database opens only while the path leads into `member`.
 */
export function memberDatabase(
  path: string,
  member?: PinnedDirectory,
): SegmentLevel<Uint8Array, Uint8Array> {
  const checkPath = (): void => member?.check()
  return logDatabase(path, { prefix: logPrefix, journalPrefix, isLocked: true, checkPath })
}

/** Chooses the databases for a member's directory: one without segments stays so while its format is held. */
export async function memberDatabaseIn(
  directory: string,
  keep: KeepFormat | undefined,
): Promise<(path: string, member?: PinnedDirectory) => Database> {
  if (keep?.('segments') === undefined) return memberDatabase
  const found = await Promise.all(storeNames.map((name) => hasSegments(join(directory, name))))
  const isPlain = !found.includes(true)
  let isConfirmed = false
  return (path, member) => {
    // The member pins its directory only after this choice, and a mount may arrive in between.
    if (member !== undefined && !isConfirmed) {
      if (!fits(member, isPlain)) throw replacedAtOpening(directory)
      isConfirmed = true
    }
    if (!isPlain) return memberDatabase(path, member)
    return new PlainLevel(path, { checkPath: () => member?.check() })
  }
}

function fits(member: PinnedDirectory, isPlain: boolean): boolean {
  if (storeNames.some((name) => hasSegmentsNow(member.pathOf(name)))) return !isPlain
  return isPlain || !existsSync(member.pathOf('store', 'CURRENT'))
}
