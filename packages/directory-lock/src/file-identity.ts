/**
 * Identifies a lock file by device and inode. They are the same for all paths, links and mounts,
 * and the system does not reuse them while the file is open.
 */
import { fstatSync, statSync } from 'node:fs'

export function identityOf(file: number): string {
  const { dev, ino } = fstatSync(file, { bigint: true })
  return `${dev}:${ino}`
}

/** Returns undefined if the path leads to no file. */
export function identityAt(path: string): string | undefined {
  try {
    const { dev, ino } = statSync(path, { bigint: true })
    return `${dev}:${ino}`
  } catch {
    return undefined
  }
}
