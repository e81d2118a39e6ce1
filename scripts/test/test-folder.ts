import { chmodSync, existsSync, mkdtempSync, rmSync, statfsSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'

/**
 * Makes the temporary directory for one run of tests, and removes it when `work` or the process ends.
 * So nothing stays of a test that fails, or of a process that a test kills.
 *
 * @param work `env` has the variables that make a process use the folder
 */
export async function withTestFolder<Result>(
  work: (folder: string, env: Record<string, string>) => Promise<Result>,
) {
  // The name is short, because the path of a socket has at most 103 bytes.
  const folder = mkdtempSync(join(process.env['TMPDIR'] ?? folderInMemory() ?? tmpdir(), 'goethe-'))
  // Some tests run programs as other users.
  chmodSync(folder, 0o1777)
  const remove = () => {
    try {
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
    } catch (error) {
      console.error(`The files of the tests stay in ${folder}: ${String(error)}`)
    }
  }
  process.on('exit', remove).on('SIGINT', exitFor).on('SIGTERM', exitFor)
  try {
    return await work(folder, { TMPDIR: folder, TEMP: folder, TMP: folder })
  } finally {
    process.off('exit', remove).off('SIGINT', exitFor).off('SIGTERM', exitFor)
    remove()
  }
}

/** A signal without a listener ends the process without the event `exit`. */
function exitFor(signal: NodeJS.Signals) {
  process.exit(128 + constants.signals[signal])
}

/**
 * Returns a folder in memory for the files of tests, if there is one with plenty of room. It saves a
 * sixth of the time, most of it for fsync.
 */
function folderInMemory() {
  const folder = '/dev/shm'
  if (!existsSync(folder)) return undefined
  const { bavail, bsize } = statfsSync(folder)
  return bavail * bsize >= 8 * 2 ** 30 ? folder : undefined
}
