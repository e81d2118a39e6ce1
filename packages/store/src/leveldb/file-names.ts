/** LevelDB numbers its logs and tables with one counter. */
import { readdir } from 'node:fs/promises'
import { unlessMissing } from '../system/files.js'

export interface NumberedFile {
  readonly name: string
  readonly number: number
}

/** The write-ahead logs and the tables in a directory, the oldest first. */
export async function levelFilesIn(
  directory: string,
): Promise<{ logs: NumberedFile[]; tables: NumberedFile[] }> {
  const names = (await unlessMissing(readdir(directory))) ?? []
  const matching = (pattern: RegExp): NumberedFile[] =>
    names
      .filter((name) => pattern.test(name))
      .map((name) => ({ name, number: Number.parseInt(name, 10) }))
      .sort((one, other) => one.number - other.number)
  return { logs: matching(/^\d+\.log$/), tables: matching(/^\d+\.(ldb|sst)$/) }
}

export function levelFileName(number: number, suffix: 'ldb' | 'log'): string {
  return `${String(number).padStart(6, '0')}.${suffix}`
}
