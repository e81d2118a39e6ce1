/** Each test has 40 rounds; GOETHE_TEST_RUNS=25 makes 1,000. */
import { readFile, readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { EventLog } from '@goethe/core'
import { expect, it } from 'vitest'
import type { Random } from '../../core/tests-support/random.js'
import { assertForSeeds, randomTimeout } from '../../core/tests-support/seeds.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { ForgetfulDisk, faults } from '../tests-support/forgetful-disk.js'
import { SegmentLevel } from './index.js'

type Content = Record<string, string>

const options = { largeBytes: 200, segmentBytes: 16 * 1024 }
const timeout = { timeout: randomTimeout }
const ignore = () => undefined
const contentOf = async (level: SegmentLevel): Promise<Content> =>
  Object.fromEntries(await level.iterator().all())

/** Writes until the disk fails. `possible` has the last durable content, and each one after it. */
async function writeSome(
  level: SegmentLevel,
  random: Random,
  possible: Content[],
  syncShare: number,
) {
  for (let step = 0; step < 30; step++) {
    const next = { ...possible.at(-1) }
    const operations = Array.from({ length: random.int(1, 4) }, () => {
      const key = `key ${random.int(0, 20)}`
      delete next[key]
      if (random.chance(0.2)) return { type: 'del' as const, key }
      next[key] = `${random.int(0, 1e9)} `.repeat(random.pick([1, 30, 200]))
      return { type: 'put' as const, key, value: next[key] }
    })
    possible.push(next)
    const sync = random.chance(syncShare)
    const isApart = random.chance(0.3)
    await level.batch(operations, { sync: sync && !isApart } as object)
    if (sync && isApart) await level.sync()
    if (sync) possible.splice(0, possible.length - 1)
  }
}

it('keeps what was durable after a full disk, a failed sync and a loss of power', timeout, () =>
  assertForSeeds(4, async (random) => {
    await using folder = await tempFolder()
    using disk = new ForgetfulDisk(folder.path)
    let possible: Content[] = [{}]
    for (let round = 0; round <= 10; round++) {
      const level = new SegmentLevel(folder.path, options)
      await level.open()
      const found = await contentOf(level)
      expect(possible).toContainEqual(found)
      possible = [found]
      disk.fail(random.pick(faults), random.int(0, 40))
      await writeSome(level, random, possible, random.pick([0, 0.3, 1])).catch((error) => {
        expect(error).toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
      })
      disk.fail('end')
      await level.close().catch(ignore)
      disk.fail()
      if (random.chance(0.6)) disk.losePower(random)
    }
  }),
)

it('opens a log again whose close has failed', async () => {
  await using folder = await tempFolder()
  using disk = new ForgetfulDisk(folder.path)
  const level = new SegmentLevel(folder.path, options)
  const log = await EventLog.open(level)
  await log.append('plays', 'Faust')
  // The close has to sync this.
  await level.del('unused')
  disk.fail('end')
  await expect(log.close()).rejects.toMatchObject({ cause: { code: 'GOETHE_WRITE_FAILED' } })
  disk.fail()
  await using again = await EventLog.open(new SegmentLevel(folder.path, options))
  expect(await again.describe('plays')).toMatchObject({ count: 1 })
})

it('names the place of a flipped bit, or does not need it', timeout, () =>
  assertForSeeds(40, async (random) => {
    await using folder = await tempFolder()
    using disk = new ForgetfulDisk(folder.path)
    const level = new SegmentLevel(folder.path, options)
    const possible: Content[] = [{}]
    await writeSome(level, random, possible, 1)
    if (random.chance(0.7)) disk.fail('end')
    await level.close().catch(ignore)
    disk.fail()

    const names = await readdir(join(folder.path, 'segments'))
    const path = join(folder.path, 'segments', random.pick(names))
    const bytes = await readFile(path)
    bytes[random.int(0, bytes.length - 1)]! ^= 1 << random.int(0, 7)
    await writeFile(path, bytes)

    await using again = new SegmentLevel(folder.path, options)
    const found = await again
      .open()
      .then(() => contentOf(again))
      .catch((error) => error.cause ?? error)
    const named = expect.objectContaining({
      code: 'GOETHE_CORRUPT',
      message: expect.stringContaining(`${path} is damaged`),
    })
    expect(found).toEqual(found instanceof Error ? named : possible[0])
  }),
)
