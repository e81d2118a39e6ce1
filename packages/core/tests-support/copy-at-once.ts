import { existsSync } from 'node:fs'
import { cp, readdir, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'

/** Copies a folder as it was at one moment: again, if a file has changed meanwhile. */
export async function copyAtOnce(from: string, to: string): Promise<void> {
  const look = async (): Promise<string> => {
    const names = await readdir(from, { recursive: true })
    const states = names.map(async (name) => {
      const { size, mtimeMs } = await stat(join(from, name))
      return `${name} ${size} ${mtimeMs}`
    })
    return (await Promise.all(states)).join()
  }
  for (;;) {
    await rm(to, { recursive: true, force: true })
    try {
      const before = await look()
      await cp(from, to, { recursive: true })
      if ((await look()) === before) return
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT' || !existsSync(from)) throw error
    }
  }
}
