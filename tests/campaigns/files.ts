import { cpSync, readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'

/** The files below a directory, by their relative paths. */
export function filesIn(directory: string): string[] {
  const names = readdirSync(directory, { recursive: true, encoding: 'utf8' })
  return names.filter((name) => statSync(join(directory, name)).isFile()).sort()
}

export function remove(path: string): void {
  rmSync(path, { recursive: true, force: true })
}

/**
 * Copies a directory as a kill would leave it. No code of the log runs meanwhile, and the copy is repeated if
 * another thread has changed a file.
 */
export function copyAtOnce(from: string, to: string): void {
  const look = (): string =>
    filesIn(from)
      .map((name) => ({ name, stats: statSync(join(from, name)) }))
      .map(({ name, stats: { size, mtimeMs } }) => `${name} ${size} ${mtimeMs}`)
      .join()
  for (;;) {
    remove(to)
    try {
      const before = look()
      cpSync(from, to, { recursive: true })
      if (look() === before) return
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
    }
  }
}
