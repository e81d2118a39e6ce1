import { cp, open, readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { runCommand } from './run-command'

/** Some virtual machines drop files from memory after a minute. Each read would then measure the disk. */
export async function loadIntoPageCache(directory: string): Promise<void> {
  const buffer = new Uint8Array(4 * 1024 * 1024)
  for (const path of await filesIn(directory)) {
    const file = await open(path)
    while ((await file.read(buffer)).bytesRead > 0);
    await file.close()
  }
}

/**
 * Needs GNU's tools. Linux keeps the pages that a process has mapped. Other processes open the files, because this one
 * would lose its locks when it closes them.
 */
export async function dropFromPageCache(directory: string): Promise<void> {
  for (const path of await filesIn(directory)) {
    await runCommand('sync', [path])
    await runCommand('dd', [`if=${path}`, 'iflag=nocache', 'count=0'])
  }
}

/** Copies a store and syncs the copy, so that the disk is idle during the measurement. */
export async function copyStore(from: string, to: string): Promise<void> {
  await cp(from, to, { recursive: true })
  for (const path of await filesIn(to)) {
    const file = await open(path, 'r+')
    await file.sync()
    await file.close()
  }
}

/** Resolves with the space that the files take on the disk. */
export async function diskBytes(directory: string): Promise<number> {
  let bytes = 0
  for (const path of await filesIn(directory)) bytes += (await stat(path)).blocks * 512
  return bytes
}

async function filesIn(directory: string): Promise<string[]> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true })
  return entries
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
}
