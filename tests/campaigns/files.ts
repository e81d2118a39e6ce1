import { readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'

/** The files below a directory, by their relative paths. */
export function filesIn(directory: string): string[] {
  const names = readdirSync(directory, { recursive: true, encoding: 'utf8' })
  return names.filter((name) => statSync(join(directory, name)).isFile()).sort()
}

export function remove(path: string): void {
  rmSync(path, { recursive: true, force: true })
}
