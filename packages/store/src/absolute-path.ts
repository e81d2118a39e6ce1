/** Finds one name for a directory, so that the checks, the lock and the store all reach the same one. */
import { realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, normalize, resolve } from 'node:path'
import { GoetheError } from '@goethe/core'

/**
 * Returns an absolute path that leads where the given one does, if possible without links. Its end need not exist.
 * Throws GOETHE_INVALID_STORE if the path can mean two directories.
 */
export function absolutePath(directory: string): string {
  checkDots(directory)
  const identity = identityOf(directory)
  if (identity === undefined) {
    const parent = dirname(directory)
    // The opening creates the rest, or says what is wrong with it.
    return parent === directory
      ? resolve(directory)
      : join(absolutePath(parent), basename(directory))
  }
  // Node.js's own `realpath` remembers the working directory, and removes `..` from the targets of links. A path
  // through /proc into a container has no form without links.
  for (const find of [realpathSync.native, resolve]) {
    const path = attempt(() => find(directory))
    if (path !== undefined && identityOf(path) === identity) return path
  }
  // Somebody is replacing the directory.
  if (identityOf(directory) !== identity) return absolutePath(directory)
  throw new GoetheError(
    'GOETHE_INVALID_STORE',
    `The path ${directory} can mean two directories, because a mount covers the working directory or that was ` +
      'removed: use an absolute path',
  )
}

/** The system follows a link before it goes up with `..`, but Node.js removes `..` first. */
function checkDots(directory: string): void {
  const [upwards] = /^(.*[\\/])?\.\.(?=$|[\\/])/.exec(directory) ?? []
  const bySystem = upwards && attempt(() => realpathSync.native(upwards))
  if (!upwards || !bySystem || identityOf(upwards) === identityOf(normalize(upwards))) return
  throw new GoetheError(
    'GOETHE_INVALID_STORE',
    `The path ${directory} has \`..\` behind a link, so it can mean two directories: write ${bySystem} for ${upwards}`,
  )
}

function identityOf(path: string): string | undefined {
  const found = attempt(() => statSync(path, { bigint: true }))
  return found && `${found.dev}:${found.ino}`
}

function attempt<Result>(look: () => Result): Result | undefined {
  try {
    return look()
  } catch {
    return undefined
  }
}
