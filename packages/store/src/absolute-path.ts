/** Refuses paths for which the checks and the lock would reach one directory, and the store another. */
import { realpathSync, statSync } from 'node:fs'
import { isAbsolute, normalize } from 'node:path'
import { GoetheError } from '@goethe/core'

/** Throws GOETHE_INVALID_STORE if the path can mean two directories. */
export function checkUnambiguous(directory: string): void {
  if (!isAbsolute(directory)) checkWorkingDirectory(directory)
  checkDots(directory)
}

/** A relative path begins below a mount that has come later, but its absolute form leads to that mount. */
function checkWorkingDirectory(directory: string): void {
  const named = attempt(() => realpathSync.native('.'))
  const atName = named && identityOf(named)
  if (atName === undefined || atName === identityOf('.')) return
  throw new GoetheError(
    'GOETHE_INVALID_STORE',
    `A mount covers the working directory ${named}, so the path ${directory} can mean two directories: use an absolute path`,
  )
}

/** The system follows a link before it goes up with `..`, but Node.js removes `..` first. */
function checkDots(directory: string): void {
  const [upwards] = /^(.*[\\/])?\.\.(?=$|[\\/])/.exec(directory) ?? []
  const bySystem = upwards && attempt(() => realpathSync.native(upwards))
  if (!upwards || !bySystem) return
  if (bySystem === attempt(() => realpathSync.native(normalize(upwards)))) return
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
    // The opening says what is wrong with the path.
    return undefined
  }
}
