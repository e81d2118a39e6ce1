/** Finds one name for a directory, so that the checks, the lock and the store all reach the same one. */
import { realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, normalize, resolve } from 'node:path'
import { GoetheError } from '@goethe/core'
import { hasCode } from '../system/files.js'

/**
 * Returns an absolute path that leads where the given one does, if possible without links. Its end need not exist.
 * Throws GOETHE_INVALID_STORE if the path can mean two directories.
 */
export function absolutePath(directory: string): string {
  const path = bySystem(directory)
  // The system follows a link before it goes up with `..`, but `join` and `resolve` remove `..` first.
  if (!directory.includes('..') || path === bySystem(normalize(directory))) return path
  throw invalid(
    `The path ${directory} has \`..\` after a symbolic link, so it can mean two directories: write ${path} instead`,
  )
}

function bySystem(directory: string): string {
  const identity = identityOf(directory)
  if (identity === undefined) {
    const parent = dirname(directory)
    // The opening creates the rest, or says what is wrong with it.
    return parent === directory ? resolve(directory) : join(bySystem(parent), basename(directory))
  }
  let refusal: Error | undefined
  // Node.js's own `realpath` remembers the working directory, and removes `..` from the targets of links. A path
  // through /proc into a container has no form without links.
  for (const find of [realpathSync.native, resolve]) {
    try {
      const path = find(directory)
      if (identityAt(path) === identity) return path
    } catch (error) {
      if (hasCode(error, 'EACCES', 'EPERM')) refusal = error as Error
    }
  }
  // Somebody is replacing the directory.
  if (identityOf(directory) !== identity) return bySystem(directory)
  throw invalid(
    refusal === undefined
      ? `The path ${directory} can mean two directories, because a mount covers the working directory or ` +
          'that directory was removed: use an absolute path'
      : `This user may not enter a folder above ${directory}: ${refusal.message}`,
  )
}

function identityOf(path: string): string | undefined {
  try {
    return identityAt(path)
  } catch {
    return undefined
  }
}

function identityAt(path: string): string {
  const { dev, ino } = statSync(path, { bigint: true })
  return `${dev}:${ino}`
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_STORE', message)
}
