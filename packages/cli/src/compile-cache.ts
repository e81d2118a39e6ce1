/** Lets Node.js keep the compiled code of the commands for the next call. */
import { mkdirSync, statSync } from 'node:fs'
import nodeModule from 'node:module'
import { isAbsolute, join } from 'node:path'

export function enableCompileCache(environment: NodeJS.ProcessEnv): void {
  const isDecided = environment['NODE_COMPILE_CACHE'] ?? environment['NODE_DISABLE_COMPILE_CACHE']
  if (isDecided !== undefined) return
  const folder = ownCacheFolder(environment)
  if (folder !== undefined) nodeModule.enableCompileCache(folder)
}

/**
 * Creates the folder, or returns undefined. The process runs the code that it finds there, so no other user may have
 * a way to change it. Under `sudo`, for example, the home can be that of the caller.
 */
export function ownCacheFolder(environment: NodeJS.ProcessEnv): string | undefined {
  try {
    const caches = cachesOfUser(environment)
    // The home of a service may be the log's own directory, so the command adds no folder to a home.
    if (!isAbsolute(caches) || !isOwn(caches)) return undefined
    // A log may lie directly in the caches too, and it tolerates only hidden neighbours.
    const folder = join(caches, '.goethe-compile-cache')
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    return isOwn(folder) ? folder : undefined
  } catch {
    // The cache only saves time, so a missing or read-only folder must not fail a command.
    return undefined
  }
}

function cachesOfUser({ XDG_CACHE_HOME, LOCALAPPDATA = '', HOME = '' }: NodeJS.ProcessEnv): string {
  if (XDG_CACHE_HOME) return XDG_CACHE_HOME
  if (process.platform === 'win32') return LOCALAPPDATA
  return join(HOME, process.platform === 'darwin' ? 'Library/Caches' : '.cache')
}

function isOwn(path: string): boolean {
  const { uid, mode } = statSync(path)
  return process.geteuid === undefined || (uid === process.geteuid() && (mode & 0o022) === 0)
}
