/**
 * The lock by which processes that share a log choose its owner. The owner takes it before it opens the
 * log. So a process that gets this lock but finds the log open knows that the holder does not share.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { GoetheError } from '@goethe/core'
import { lockDirectory } from '@goethe/directory-lock'
import { prepareDirectory } from './open-log.js'
import { PinnedDirectory } from './directory/pinned-directory.js'

const fileName = 'goethe.shared'

export interface SharingLock {
  release(): void
}

/** True if a process has ever shared the log in this directory. */
export function isShared(directory: string): boolean {
  return existsSync(join(directory, fileName))
}

/** Rejects with GOETHE_INVALID_STORE as `openLog` does, and then leaves no file in the directory. */
export async function pinForSharing(
  directory: string,
  { create }: { create: boolean },
): Promise<PinnedDirectory> {
  if (!isShared(directory)) await prepareDirectory(directory, create)
  try {
    return new PinnedDirectory(directory)
  } catch (cause) {
    throw notOpened(directory, cause)
  }
}

/**
 * Resolves with undefined if another holder has the lock. Rejects with GOETHE_INVALID_STORE as `openLog`
 * does, and then leaves no file in the directory.
 */
export async function lockSharing(
  directory: string,
  { create }: { create: boolean },
): Promise<SharingLock | undefined> {
  if (!isShared(directory)) await prepareDirectory(directory, create)
  try {
    return lockDirectory(directory, fileName).lock
  } catch (cause) {
    throw notOpened(directory, cause)
  }
}

function notOpened(directory: string, cause: unknown): GoetheError {
  const message = `The log in ${directory} could not be opened: ${(cause as Error).message}`
  return new GoetheError('GOETHE_INVALID_STORE', message, { cause })
}
