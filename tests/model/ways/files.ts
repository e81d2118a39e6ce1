import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'

/** The files below a directory. Leaves out those that go meanwhile. */
export function filesIn(directory: string): [path: string, bytes: Buffer][] {
  return unlessGone(() => readdirSync(directory, { withFileTypes: true })).flatMap((entry) => {
    const path = join(directory, entry.name)
    if (entry.isDirectory()) return filesIn(path)
    // Closing a locked file would release the lock.
    if (/lock/i.test(entry.name) || entry.isSocket()) return []
    return unlessGone<[string, Buffer]>(() => [[path, readFileSync(path)]])
  })
}

function unlessGone<Item>(read: () => Item[]): Item[] {
  try {
    return read()
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
    return []
  }
}
