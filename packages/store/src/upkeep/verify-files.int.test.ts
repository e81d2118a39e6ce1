import { readdirSync, rmSync, statSync, truncateSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { flip, segmentsIn, tiny } from '../../tests-support/stored-files.js'
import { SegmentLevel } from '../index.js'
import { readState } from '../format/store-state.js'

const named = (part: string) => (directory: string) =>
  join(
    directory,
    readdirSync(directory).find((name) => name.includes(part))!,
  )
const firstSegment = (directory: string) => segmentsIn(directory)[0]!

/** In place, because LevelDB has mapped its tables into memory. */
async function overwrite(path: string) {
  await using file = await open(path, 'r+')
  await file.write('????', 10)
}

it.for<[string, (directory: string) => string, (path: string) => unknown]>([
  ['a table', named('.ldb'), overwrite],
  ['the MANIFEST', named('MANIFEST'), overwrite],
  ['CURRENT', named('CURRENT'), rmSync],
  ['the state', (directory) => join(directory, 'segments', 'state'), overwrite],
  ['a header', firstSegment, overwrite],
  ['a value', firstSegment, (path) => flip(path, 'xxx')],
  ['the end of a segment', firstSegment, (path) => truncateSync(path, statSync(path).size - 1)],
  ['a whole segment', firstSegment, rmSync],
])('finds damage to %s of an open store', async ([, fileIn, damage]) => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, tiny)
  for (let at = 0; at < 5; at++) await level.put(`key ${at}`, 'x'.repeat(1000))
  await level.close()
  await level.open()
  const damagedFiles = async () => {
    const files = []
    for await (const { file } of level.verifyFiles()) files.push(file)
    return files
  }
  expect(await damagedFiles()).toEqual([])
  const path = fileIn(folder.path)
  await damage(path)
  expect(await damagedFiles()).toEqual([path])
})

it('makes the next opening check all tables if one is damaged', async () => {
  await using folder = await tempFolder()
  const level = new SegmentLevel(folder.path)
  await level.put('play', 'Faust')
  await level.compactRange('~', '~', { erases: false })
  await overwrite(named('.ldb')(folder.path))
  await level.verifyFiles().next()
  await level.close()
  expect(await readState(join(folder.path, 'segments'))).toMatchObject({ mustCheck: true })
})
