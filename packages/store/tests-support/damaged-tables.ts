/** Writes tables of LevelDB, and damages them while their store is open. */
import { readFileSync, writeFileSync } from 'node:fs'
import { expect } from 'vitest'
import type { SegmentLevel } from '../src/index.js'
import { type LevelFiles, listLevelFiles } from '../src/leveldb/check-files.js'
import { Table, type TableBlock, endOf } from '../src/leveldb/table.js'

export const writeTable = (level: SegmentLevel<any, any>) =>
  level.compactRange('~', '~~', { keyEncoding: 'utf8', erases: false })

/** Changes the newest table. */
export async function spoil(
  directory: string,
  change: (bytes: Buffer, blocks: TableBlock[], table: Table) => void,
) {
  const { path } = ((await listLevelFiles(directory)) as LevelFiles).tables[0]!
  const bytes = readFileSync(path)
  const table = new Table(bytes)
  change(bytes, [...table.blocks()], table)
  writeFileSync(path, bytes, { flag: 'r+' })
}

/** LevelDB takes a block of zeros for an empty one. */
export const loseKeys = (directory: string, start: string | Uint8Array) =>
  spoil(directory, (bytes, blocks, table) => {
    const lost = blocks.filter(
      (block) =>
        block.hasEntries && table.entries(block).some(({ key }) => key.indexOf(start) === 0),
    )
    expect(lost).not.toEqual([])
    for (const block of lost) bytes.fill(0, block.offset, endOf(block))
  })
