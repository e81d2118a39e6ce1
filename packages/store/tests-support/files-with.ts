import { readFileSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { Table } from '../src/leveldb/table.js'

/** The files below a directory that have a text, also within LevelDB's compressed tables. */
export function filesWith(directory: string, text: string): string[] {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter((name) => {
    const path = join(directory, name)
    // To read a lock file would release its lock.
    if (/lock/i.test(name) || !statSync(path, { throwIfNoEntry: false })?.isFile()) return false
    try {
      const bytes = readFileSync(path)
      return bytes.includes(text) || (name.endsWith('.ldb') && tableHas(new Table(bytes), text))
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false
      throw error
    }
  })
}

function tableHas(table: Table, text: string): boolean {
  return [...table.blocks()]
    .filter(({ hasEntries, isIntact }) => hasEntries && isIntact)
    .some((block) => table.entries(block).some(({ value }) => value?.includes(text)))
}
