import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'

/** The paths of the runs of a store's index, the oldest first. */
export async function indexFiles(directory: string): Promise<string[]> {
  const folder = join(directory, 'segments')
  const names = (await readdir(folder)).filter((name) => name.endsWith('.index'))
  return names.sort().map((name) => join(folder, name))
}

export async function removeIndex(directory: string): Promise<void> {
  for (const path of await indexFiles(directory)) await rm(path)
}
