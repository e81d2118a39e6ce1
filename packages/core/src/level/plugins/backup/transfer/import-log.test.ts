import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { exportEndBytesMax, recordsHashOf } from '../../../../contract/backup/export-end.js'
import { EventLog } from '../../../../index.js'
import { RecordReader, RecordWriter } from '../../../../contract/format/record.js'
import { decodeFrames, encodeFrame } from '../../../../contract/format/transfer-frame.js'

const one = new Uint8Array([1])

it('restores a topic without events such that it goes on where it stood', async () => {
  await using log = await EventLog.open(new MemoryLevel<string, string>())
  await log.append('a', [one, one, one])
  await log.trim('a', { before: 4 })
  const exported: Uint8Array[] = []
  await log.exportTo((chunk) => exported.push(chunk))
  await using copy = await EventLog.open(new MemoryLevel<string, string>())
  await copy.importFrom(asyncOf(exported))
  expect(await copy.describe('a')).toEqual(await log.describe('a'))
  expect((await copy.append('a', one)).firstSequence).toBe(4)
})

it('counts the bytes of a topic whose events came and went between two exports', async () => {
  await using log = await EventLog.open(new MemoryLevel<string, string>())
  await using copy = await EventLog.open(new MemoryLevel<string, string>())
  for (const before of [1, 3, 3]) {
    await log.append('a', 'Faust')
    await log.trim('a', { before })
    await copy.importFrom(asyncOf(await exportOf(log, copy.status().lastId)))
    expect(await copy.describe('a')).toEqual(await log.describe('a'))
  }
})

it('gives incremental exports a version of their own, which programs that misread them refuse', async () => {
  await using log = await EventLog.open(new MemoryLevel<string, string>())
  const { lastId } = await log.append('a', one)
  expect(await versionOf(await exportOf(log))).toBe(1)
  expect(await versionOf(await exportOf(log, lastId))).toBe(2)
})

it('refuses an export of a version that it does not know', async () => {
  await using log = await EventLog.open(new MemoryLevel<string, string>())
  const content = new RecordWriter().text('goethe-export').number(5).seal()
  const header = encodeFrame({ type: 'header', content })
  await expect(log.importFrom(asyncOf([header]))).rejects.toMatchObject({ code: 'GOETHE_FORMAT' })
})

it('tells by the end of an export whether records have changed', async () => {
  await using log = await EventLog.open(new MemoryLevel<string, string>())
  const { lastId } = await log.append('a', [one, one])
  const cursor = log.cursor('a', 'mailer')
  await cursor.seek(1)
  const hashes = [await recordsHash(log), await recordsHash(log, lastId)]
  await log.append('a', one)
  hashes.push(await recordsHash(log))
  expect(new Set(hashes).size).toBe(1)
  await cursor.seek(2)
  expect(await recordsHash(log)).not.toBe(hashes[0])
})

it('continues an export that an earlier version wrote, without a hash of its records', async () => {
  await using log = await EventLog.open(new MemoryLevel<string, string>())
  const { lastId } = await log.append('a', [one, one])
  await log.cursor('a', 'mailer').seek(1)
  const exported = await exportOf(log)
  const content = new RecordWriter().number(2).number(2).id(lastId).seal()
  const earlier = [...exported.slice(0, -1), encodeFrame({ type: 'end', content })]
  expect(recordsHashOf(earlier.at(-1)!)).toBeUndefined()
  await using copy = await EventLog.open(new MemoryLevel<string, string>())
  await copy.importFrom(asyncOf(earlier))
  expect(await copy.cursors()).toEqual(await log.cursors())
  await log.cursor('a', 'mailer').delete()
  await log.append('a', one)
  await copy.importFrom(asyncOf(await exportOf(log, lastId)))
  expect(await copy.cursors()).toEqual([])
  expect((await copy.describe('a')).count).toBe(3)
})

it('finds no hash of records in bytes that end no export', () => {
  expect(recordsHashOf(new Uint8Array(exportEndBytesMax))).toBeUndefined()
  expect(recordsHashOf(new Uint8Array())).toBeUndefined()
})

async function exportOf(log: EventLog, after?: bigint): Promise<Uint8Array[]> {
  const chunks: Uint8Array[] = []
  await log.exportTo((chunk) => chunks.push(chunk), { after })
  return chunks
}

async function recordsHash(log: EventLog, after?: bigint): Promise<number | undefined> {
  const bytes = Buffer.concat(await exportOf(log, after))
  const hash = recordsHashOf(bytes.subarray(-exportEndBytesMax))
  expect(hash).toBeDefined()
  return hash
}

async function versionOf(chunks: readonly Uint8Array[]): Promise<number> {
  const { value } = await decodeFrames(asyncOf(chunks)).next()
  const reader = new RecordReader(value!.content)
  reader.text()
  return reader.number()
}

async function* asyncOf<T>(values: readonly T[]): AsyncGenerator<T> {
  yield* values
}
