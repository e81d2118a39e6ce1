/**
 * Each opening creates files, also one that only reads. If root creates them in the log of a service, the service
 * cannot write them. Giving them away afterwards would not survive a kill.
 */
import { closeSync, fstatSync, openSync, statSync, unlinkSync } from 'node:fs'
import { join } from 'node:path'
import { GoetheError } from '@goethe/core'
import { emitWarning } from '@goethe/core/internal/warnings'
import { randomBytes } from '../system/builtins.js'

export interface UserCheck {
  /** True if a directory without a log counts as its owner's. Containers often give root such a volume. */
  readonly evenIfEmpty: boolean
}

/** Returns an error if this process is root, and would lock another user out of the directory. */
export function otherUserError(
  directory: string,
  { evenIfEmpty }: UserCheck,
): GoetheError | undefined {
  if (process.geteuid?.() !== 0) return undefined
  // LevelDB creates CURRENT anew at each opening, so it belongs to the user who has opened the log last.
  const ofLog = userOf(join(directory, 'CURRENT')) ?? userOf(join(directory, 'store', 'CURRENT'))
  const user = ofLog ?? (evenIfEmpty ? userOf(directory) : undefined)
  if (user === undefined || user === 0 || getsNewFiles(user, directory)) return undefined
  return new GoetheError(
    'GOETHE_FORBIDDEN',
    `The ${ofLog === undefined ? 'directory' : 'log in'} ${directory} belongs to the user ${user}, who ` +
      `could not write the files that root creates. Run this as that user (sudo -u '#${user}' …), or ` +
      'give the directory to root (chown -R)',
  )
}

/**
 * Call it before an opening, and call its result afterwards. That warns if root has taken the log from another user.
 * A program gets no refusal, because root in a container may rightly use the volume of another user. At worst, that
 * user's next opening fails, and nothing is lost.
 */
export function watchUser(directory: string): () => void {
  const path = join(directory, 'CURRENT')
  const user = process.geteuid?.() === 0 ? userOf(path) : undefined
  return () => {
    if (user === undefined || user === 0 || userOf(path) !== 0) return
    emitWarning(
      'GOETHE_OTHER_USER',
      `The log in ${directory} now has files of root, so the user ${user} may be unable to open it. To give ` +
        `it back, close it and run \`chown -R ${user}\` on the directory`,
    )
  }
}

function userOf(path: string): number | undefined {
  try {
    return statSync(path).uid
  } catch {
    // The opening reports what is wrong with the path.
    return undefined
  }
}

/** Some mounts give all files to one user, such as NFS with `root_squash`. On a read-only one, root changes nothing. */
function getsNewFiles(user: number, directory: string): boolean {
  const path = join(directory, `.goethe.${randomBytes(8).toHex()}`)
  let file: number
  try {
    file = openSync(path, 'wx')
  } catch (error) {
    return ['EROFS', 'EACCES', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code!)
  }
  try {
    return fstatSync(file).uid === user
  } finally {
    closeSync(file)
    unlinkSync(path)
  }
}
