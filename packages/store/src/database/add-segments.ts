/**
 * Gives segments to a log that LevelDB alone has kept. The format changes first: a `ClassicLevel` must not
 * write to the directory once it has segments, even if the upgrade is interrupted. Meanwhile a file tells
 * that the segments are not lost, but still to come.
 */
import { existsSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Database } from '@goethe/core'
import { storeFeature } from '@goethe/core/internal/level'
import { syncDirectory } from '../system/files.js'
import { PinnedDirectory } from '../directory/pinned-directory.js'
import type { PlainLevel } from './plain-level.js'

const markName = 'goethe.upgrade'

export function isAddingSegments(directory: string): boolean {
  return existsSync(join(directory, markName))
}

export async function beginAddingSegments(database: PlainLevel): Promise<void> {
  await database.open()
  await writeFile(database.directory.pathOf(markName), '')
  await syncDirectory(database.directory.pathOf())
  await storeFeature(database, 'segments')
}

/** Closes the database, and resolves with the path that still leads to its directory. */
export async function closeForSegments(database: PlainLevel): Promise<string> {
  const pinned = new PinnedDirectory(database.directory.path, { withLock: false })
  try {
    database.directory.check()
    await database.close()
    pinned.check()
    return pinned.path
  } finally {
    pinned.close()
  }
}

export async function finishAddingSegments(
  database: Database & { readonly directory: PinnedDirectory },
): Promise<void> {
  // This write creates the first segment.
  await storeFeature(database, 'segments')
  await rm(database.directory.pathOf(markName))
  await syncDirectory(database.directory.pathOf())
}
