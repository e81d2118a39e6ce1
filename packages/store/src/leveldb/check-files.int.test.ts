import { readFile, readdir, rm, truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { checkLevelFiles } from './check-files.js'
import { entriesOfBatch } from './entries.js'
import { recordsOf } from './records.js'
import { Table } from './table.js'

const pairs = Array.from({ length: 60 }, (_, at) => [`key ${100 + at}`, `${at} Faust `.repeat(12)])

/** Writes a database with one table and one log. Resolves with a function that finds its files. */
async function write(directory: string) {
  const level = new ClassicLevel(directory)
  for (const [key, value] of pairs) await level.put(key!, value!)
  await level.compactRange('~', '~')
  await level.put('long', 'x'.repeat(70_000))
  await level.del('key 100')
  await level.close()
  const names = await readdir(directory)
  return (part: string) =>
    join(
      directory,
      names.find((name) => name.includes(part))!,
    )
}

async function change(path: string, edit: (bytes: Buffer) => unknown) {
  const bytes = await readFile(path)
  edit(bytes)
  await writeFile(path, bytes)
}

it('reads the tables and logs that LevelDB writes', async () => {
  await using folder = await tempFolder()
  const pathOf = await write(folder.path)
  await checkLevelFiles(folder.path)
  const table = new Table(await readFile(pathOf('.ldb')))
  const entries = [...table.blocks()].flatMap((one) => (one.hasEntries ? table.entries(one) : []))
  expect(entries.map(({ key, value }) => [String(key), String(value)])).toEqual(pairs)
  expect(entries.at(-1)!.sequence).toBe(60)
  const logged = [...recordsOf(await readFile(pathOf('.log')))]
    .flatMap((record) => (record.type === 'intact' ? entriesOfBatch(record.bytes) : []))
    .map(({ key, value, sequence }) => [String(key), value?.length, sequence])
  expect(logged).toEqual([
    ['long', 70_000, 61],
    ['key 100', undefined, 62],
  ])
})

it('corrects a flipped bit in any byte of a table that LevelDB reads', async () => {
  await using folder = await tempFolder()
  const whole = await readFile((await write(folder.path))('.ldb'))
  for (let at = 0; at < whole.length; at++) {
    const file = Buffer.from(whole)
    file[at]! ^= 1 << (at % 8)
    expect([...new Table(file).blocks()].every(({ isIntact }) => isIntact)).toBe(true)
    const isPadding = at >= whole.length - 43 && at < whole.length - 8
    expect(isPadding || file.equals(whole)).toBe(true)
  }
})

it('writes a corrected bit back, and warns', async () => {
  await using folder = await tempFolder()
  using warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
  const path = (await write(folder.path))('.ldb')
  const whole = await readFile(path)
  await change(path, (bytes) => (bytes[100]! ^= 4))
  await checkLevelFiles(folder.path)
  expect(await readFile(path)).toEqual(whole)
  expect(warn).toHaveBeenCalledWith(expect.stringContaining(path), { code: 'GOETHE_CORRECTED' })
})

it.for<[string, string, (path: string) => Promise<void>]>([
  ['.ldb', 'two flipped bits', (path) => change(path, (bytes) => (bytes[100]! ^= 3))],
  ['.ldb', 'no end', (path) => truncate(path, 100)],
  ['.ldb', 'no file', rm],
  ['.log', 'a flipped bit', (path) => change(path, (bytes) => (bytes[100]! ^= 1))],
  ['.log', 'a longer record', (path) => change(path, (bytes) => (bytes[65_541]! ^= 64))],
  ['.log', 'no file', rm],
  ['MANIFEST', 'a longer record', (path) => change(path, (bytes) => (bytes[55]! ^= 16))],
  ['MANIFEST', 'no end', (path) => truncate(path, 60)],
  ['CURRENT', 'no file', rm],
])('names %s with %s', async ([part, , damage]) => {
  await using folder = await tempFolder()
  const path = (await write(folder.path))(part)
  await damage(path)
  await expect(checkLevelFiles(folder.path)).rejects.toMatchObject({
    code: 'GOETHE_CORRUPT',
    message: expect.stringContaining(path),
  })
})

it('accepts a log whose last write was cut off', async () => {
  await using folder = await tempFolder()
  await truncate((await write(folder.path))('.log'), 40_000)
  await expect(checkLevelFiles(folder.path)).resolves.toBeUndefined()
})
