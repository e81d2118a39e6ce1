/** What a member does with the files of a store, beside its database. */
import { open, readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { syncDirectory, syncHandle } from '@goethe/store'

/**
 * Makes everything durable that LevelDB has written to its logs in this directory.
 *
 * A synced write of LevelDB does that only for the current log. It does not sync an older log,
 * which has grown to `writeBufferSize`, before the content is in a table. A log that is gone by now
 * has reached that point.
 */
export async function syncStoreFiles(directory: string): Promise<void> {
  const names = await readdir(directory)
  for (const name of names) {
    if (name.endsWith('.log')) await syncLog(join(directory, name))
  }
  await syncDirectory(directory)
}

/** Removes a folder, if it exists. Windows refuses that for a moment while a virus scanner reads a file. */
export function removeFolder(path: string): Promise<void> {
  return rm(path, { recursive: true, force: true, maxRetries: 5 })
}

async function syncLog(path: string): Promise<void> {
  // Windows syncs only files that are open for writing.
  const handle = await open(path, 'r+').catch((error: unknown) => {
    if (isGone(error)) return undefined
    throw error
  })
  try {
    if (handle !== undefined) await syncHandle(handle)
  } finally {
    await handle?.close()
  }
}

function isGone(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'ENOENT'
}
