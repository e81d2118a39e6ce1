/**
 * Compares a table with its checksums. LevelDB does not, as classic-level opens it: it returns damaged
 * entries, copies them to new tables with valid checksums, or ends the process.
 */
import { open, realpath } from 'node:fs/promises'
import { nextTurn } from '@goethe/core/internal/support'
import { emitWarning } from '@goethe/core/internal/warnings'
import { damagedAt, describeKey, missing } from '../damage.js'
import { closeFile, hasCode, openFile, syncHandle, unlessMissing } from '../system/files.js'
import type { ListedTable } from './manifest.js'
import { Table } from './table.js'
import type { TableBuffer } from './table-buffer.js'

/** About a millisecond of work. */
const bytesPerTurn = 1024 * 1024

/**
 * Resolves with a description of each damaged place. With `corrects`, it writes single flipped bits back
 * and warns of them instead.
 */
export async function checkTable(
  path: string,
  { bytes, smallest, largest }: ListedTable,
  corrects: boolean,
  buffer: TableBuffer,
): Promise<string[]> {
  const keys = (from = smallest, to = largest): string =>
    `the keys from ${describeKey(from)} to ${describeKey(to)}`
  const file = await unlessMissing(readTable(path, bytes, buffer)).catch((error: unknown) => {
    if (hasCode(error, 'EIO')) return 'unreadable' as const
    throw error
  })
  if (file === 'unreadable')
    return [`${path} is damaged: the disk cannot read the table of ${keys()}`]
  if (file === undefined) return [`${missing(path)}, with ${keys()}`]
  if (file.length < bytes)
    return [damagedAt(path, file.length, `the table of ${keys()} ends early`)]
  const table = new Table(file)
  const found: string[] = []
  let pauseAt = bytesPerTurn
  for (const { offset, isIntact, hasEntries, from, to } of table.blocks()) {
    if (!isIntact) {
      const part = `the ${hasEntries ? 'block' : 'filter'} of ${keys(from, to)}`
      found.push(damagedAt(path, offset, `${part} does not match its checksum`))
    }
    if (offset < pauseAt) continue
    pauseAt = offset + bytesPerTurn
    await nextTurn()
  }
  const isCorrecting = corrects && found.length === 0
  for (const { offset } of table.corrected) {
    if (isCorrecting) await writeBack(path, file, offset)
    else found.push(damagedAt(path, offset, 'one bit has flipped, which the next opening corrects'))
  }
  return found
}

async function readTable(path: string, bytes: number, buffer: TableBuffer): Promise<Buffer> {
  const file = await openFile(path, 'r')
  try {
    return await buffer.read(file, bytes)
  } finally {
    await closeFile(file)
  }
}

async function writeBack(path: string, file: Buffer, offset: number): Promise<void> {
  const handle = await open(path, 'r+')
  try {
    await handle.write(file, offset, 1, offset)
    await syncHandle(handle, 'datasync')
  } finally {
    await handle.close()
  }
  emitWarning(
    'GOETHE_CORRECTED',
    `Goethe has corrected a flipped bit at offset ${offset} of ${await realpath(path)}; check the disk and the memory`,
  )
}
