import { mkdtempSync, realpathSync, rmSync, statfsSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'

const inMemory = '/dev/shm'
/** A container often has only 64 MiB there, and the store would take that for a full disk. */
const freeBytesMin = 2 ** 30

/** Makes a folder for the files of all seeds, in memory if possible. It goes when the process ends. */
export function makeFolder(): string {
  const folder = realpathSync(folderInMemory() ?? mkdtempSync(join(tmpdir(), 'goethe-model-')))
  process.on('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))
  for (const signal of ['SIGINT', 'SIGTERM'] as const)
    process.on(signal, () => process.exit(128 + constants.signals[signal]))
  return folder
}

function folderInMemory(): string | undefined {
  try {
    const { bavail, bsize } = statfsSync(inMemory)
    return bavail * bsize < freeBytesMin ? undefined : mkdtempSync(join(inMemory, 'goethe-model-'))
  } catch {
    return undefined
  }
}
