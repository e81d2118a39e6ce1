import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { copyAtOnce } from '../../core/tests-support/copy-at-once.js'
import type { Random } from '../../core/tests-support/random.js'
import { assertForSeeds, randomTimeout } from '../../core/tests-support/seeds.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { SegmentLevel } from './index.js'

const segmentBytes = 16 * 1024
const options = { largeBytes: 100, segmentBytes }

async function open(path: string) {
  const level = new SegmentLevel<string, string>(path, options)
  await level.open()
  return level
}

function valueOf(random: Random): string {
  return Buffer.from(random.bytes(random.pick([0, 5, 49, 60, 400, 3000]))).toString('hex')
}

async function bytesIn(path: string): Promise<number> {
  const names = await readdir(join(path, 'segments'))
  const sizes = names.map(async (name) => (await stat(join(path, 'segments', name))).size)
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0)
}

type Entries = (readonly [string, string])[]
const sorted = (entries: Iterable<readonly [string, string]>) =>
  [...entries].sort(([one], [other]) => (one < other ? -1 : 1))

it(
  'holds what a map holds, while it frees space, and after it was killed',
  { timeout: 2 * randomTimeout },
  async () => {
    await assertForSeeds(6, async (random) => {
      await using folder = await tempFolder()
      let path = join(folder.path, 'store')
      let level = await open(path)
      const map = new Map<string, string>()
      const held: { entries: Entries; read: () => Promise<Entries> }[] = []
      const check = async () => {
        for (const { entries, read } of held.splice(0)) expect(await read()).toEqual(entries)
        expect(await level.iterator().all()).toEqual(sorted(map))
        const keys = [...map.keys(), 'no such key']
        expect(await level.getMany(keys)).toEqual(keys.map((key) => map.get(key)))
      }
      for (let step = 0; step < 400; step++) {
        const choice = random.fraction()
        if (choice < 0.8) {
          const batch = level.batch()
          for (let left = random.int(1, 6); left > 0; left--) {
            const key = `key ${random.int(1, 80)}`
            if (random.chance(0.3)) {
              batch.del(key)
              map.delete(key)
            } else {
              const value = valueOf(random)
              batch.put(key, value)
              map.set(key, value)
            }
          }
          await batch.write(random.chance(0.5) ? { sync: true } : {})
        } else if (choice < 0.9) {
          const entries = sorted(map)
          if (random.chance(0.5)) {
            const iterator = level.iterator()
            held.push({ entries, read: () => iterator.all() })
          } else {
            const snapshot = level.snapshot()
            const read = async () => {
              const found = await level.iterator({ snapshot }).all()
              await snapshot.close()
              return found
            }
            held.push({ entries, read })
          }
        } else if (choice < 0.93) await level.compactRange('', '~')
        else if (choice < 0.96) await check()
        else if (choice < 0.98) {
          await check()
          await level.close()
          level = await open(path)
        } else {
          await check()
          // All writes are in the files of the system, but the store was not closed.
          const copy = `${path}.`
          await copyAtOnce(path, copy)
          await level.close()
          path = copy
          level = await open(path)
        }
      }
      await check()
      const live = [...map.values()].reduce((sum, { length }) => sum + length, 0)
      const last = 'x'.repeat(segmentBytes)
      for (const _ of [1, 2, 3]) await level.put('last', last)
      await expect.poll(() => bytesIn(path)).toBeLessThan(2 * live + 6 * segmentBytes)
      await level.close()
    })
  },
)
