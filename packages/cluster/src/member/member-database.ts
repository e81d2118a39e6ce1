import { join } from 'node:path'
import type { Database, KeepFormat } from '@goethe/core'
import { PlainLevel, type SegmentLevel, hasSegments, logDatabase } from '@goethe/store'
import { journalPrefix, logPrefix } from '../member-keys.js'

/** Creates the database of a member's store. The member has locked its directory, and has the log in a sublevel. */
export function memberDatabase(path: string): SegmentLevel<Uint8Array, Uint8Array> {
  return logDatabase(path, { prefix: logPrefix, journalPrefix, isLocked: true })
}

/** Chooses the databases for a member's directory: one without segments stays so while its format is held. */
export async function memberDatabaseIn(
  directory: string,
  keep: KeepFormat | undefined,
): Promise<(path: string) => Database> {
  if (keep?.('segments') === undefined) return memberDatabase
  // A crash during a snapshot can leave the store under its second name.
  for (const name of ['store', 'outgoing']) {
    if (await hasSegments(join(directory, name))) return memberDatabase
  }
  return (path) => new PlainLevel(path)
}
