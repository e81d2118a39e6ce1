import { ClassicLevel } from 'classic-level'
import { expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { SegmentLevel } from '../index.js'

const options = { valueEncoding: 'buffer', writtenOnce: [] }
const noise = () => Buffer.from(crypto.getRandomValues(new Uint8Array(60_000)))

/** Splits the versions of a deleted key between two tables, and compacts only the first. */
async function split(
  level: Pick<ClassicLevel<string, Buffer>, 'put' | 'del' | 'snapshot' | 'compactRange'>,
) {
  const put = async (...keys: string[]) => {
    for (const key of keys) await level.put(key, noise())
  }
  await put('a', 'z')
  await level.compactRange('~', '~')
  const snapshot = level.snapshot()
  await put(...Array<string>(50).fill('m'))
  await level.del('m')
  await level.compactRange('a', 'z')
  await snapshot.close()
  await put('a')
  await level.compactRange('a', 'a')
}

it('a deleted key stays deleted if LevelDB splits its versions', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel<string, Buffer>(folder.path, options)
  await split(level)
  expect(await level.keys().all()).toEqual(['a', 'z'])
})

it('LevelDB alone brings the key back, and the next opening of the store deletes it', async () => {
  await using folder = await tempFolder()
  const classic = new ClassicLevel<string, Buffer>(folder.path, options)
  await split(classic)
  expect(await classic.keys().all()).toEqual(['a', 'm', 'z'])
  await classic.close()
  await using level = new SegmentLevel(folder.path)
  expect(await level.keys().all()).toEqual(['a', 'z'])
})
