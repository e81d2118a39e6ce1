import { GoetheError } from '@goethe/core'
import { type DirectoryLock, lockDirectory } from '@goethe/directory-lock'

/**
 * Locks a directory against other members and logs. Throws GOETHE_LOCKED if one uses it already.
 */
export function ownDirectory(directory: string): DirectoryLock {
  const { lock, refusal } = lockDirectory(directory)
  if (refusal === undefined) return lock
  const { isOwn, holder } = refusal
  const other = holder === undefined ? 'another process' : `another process (${holder})`
  throw new GoetheError(
    'GOETHE_LOCKED',
    `The directory ${directory} is in use by ${isOwn ? 'this process' : other}, and only one member ` +
      'at a time may use it; give each member its own directory',
  )
}
