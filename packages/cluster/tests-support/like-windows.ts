import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { vi } from 'vitest'

/**
 * Gives `node:fs/promises` these traits of Windows:
 *
 * - Only what is open for writing can be synced, so no directory.
 * - A directory cannot be renamed or removed while a file in it is open, and cannot replace another one.
 * - The first attempt of each rename fails, as if a virus scanner had the file open.
 */
export function likeWindows(): Disposable & { refusedRenames: number } {
  const { open, rename, rm } = fs.promises
  const { platform } = process
  const scanned = new Set<string>()
  const spies = [
    // The addon for locks on Windows does not load here.
    vi.spyOn(process, 'emitWarning').mockReturnValue(),
    vi.spyOn(fs.promises, 'open').mockImplementation(async (path, flags = 'r', mode) => {
      const handle = await open(path, flags, mode)
      return flags === 'r' ? Object.assign(handle, { sync: refuse, datasync: refuse }) : handle
    }),
    vi.spyOn(fs.promises, 'rename').mockImplementation((from, to) => {
      const isTaken = fs.statSync(to, { throwIfNoEntry: false })?.isDirectory() === true
      if (scanned.delete(String(from)) && !isTaken && !hasOpenFile(from)) return rename(from, to)
      scanned.add(String(from))
      windows.refusedRenames++
      return refuse()
    }),
    vi
      .spyOn(fs.promises, 'rm')
      .mockImplementation((path, options) => (hasOpenFile(path) ? refuse() : rm(path, options))),
  ]
  const windows = {
    refusedRenames: 0,
    [Symbol.dispose](): void {
      for (const spy of spies) spy.mockRestore()
      become(platform)
    },
  }
  become('win32')
  return windows
}

function become(platform: string): void {
  Object.defineProperty(process, 'platform', { value: platform })
  syncBuiltinESMExports()
}

function refuse(): Promise<never> {
  return Promise.reject(
    Object.assign(new Error('EPERM: operation not permitted'), { code: 'EPERM' }),
  )
}

/** Also sees the files of LevelDB, which does not use Node.js. */
function hasOpenFile(directory: fs.PathLike): boolean {
  if (!fs.existsSync('/dev/fd')) return false
  return fs.readdirSync('/dev/fd').some((file) => {
    try {
      return fs.readlinkSync(`/dev/fd/${file}`).startsWith(`${String(directory)}/`)
    } catch {
      // The file was closed meanwhile.
      return false
    }
  })
}
