import { cpSync, existsSync, readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Copies the directory of an open log as a kill would leave it. No code of the log runs meanwhile, but the threads of
 * LevelDB do. A plain copy could get a MANIFEST without its newest table, so this repeats the copy if a file has changed.
 */
export function copyRunning(
  from: string,
  to: string,
  filter: (path: string) => boolean = () => true,
): void {
  const look = (): string =>
    readdirSync(from, { recursive: true, encoding: 'utf8' })
      .map((name) => ({ name, stats: statSync(join(from, name)) }))
      .map(({ name, stats: { size, mtimeMs } }) => `${name} ${size} ${mtimeMs}`)
      .join()
  for (;;) {
    rmSync(to, { recursive: true, force: true })
    try {
      const before = look()
      cpSync(from, to, { recursive: true, filter })
      if (look() === before) return
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT' || !existsSync(from)) throw error
    }
  }
}
