import { realpathSync } from 'node:fs'
import { resolve } from 'node:path'
import { GoetheError } from '@goethe/core'

/**
 * Throws GOETHE_INVALID_STORE if the path can mean two directories. The system follows a link before it goes up with
 * `..`, but Node.js removes `..` first.
 */
export function checkDots(directory: string): void {
  const [upwards] = /^(.*[\\/])?\.\.(?=$|[\\/])/.exec(directory) ?? []
  const bySystem = upwards && targetOf(upwards)
  if (!upwards || !bySystem || bySystem === targetOf(resolve(upwards))) return
  throw new GoetheError(
    'GOETHE_INVALID_STORE',
    `The path ${directory} has \`..\` behind a link, so it can mean two directories: write ${bySystem} for ${upwards}`,
  )
}

function targetOf(path: string): string | undefined {
  try {
    return realpathSync.native(path)
  } catch {
    // The opening says what is wrong with the path.
    return undefined
  }
}
