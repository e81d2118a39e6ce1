/** Copies the files of an open store as a loss of power would leave them, and opens the copy. */
import { readFile, readdir, rm, stat, truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { EventLog } from '@goethe/core'
import { describe, expect, it } from 'vitest'
import { copyAtOnce } from '../../core/tests-support/copy-at-once.js'
import { problemsOf } from '../../core/tests-support/problems.js'
import type { Random } from '../../core/tests-support/random.js'
import { assertForSeeds, randomTimeout } from '../../core/tests-support/seeds.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { SegmentLevel } from './index.js'

const topics = ['a', 'b', 'c']

/** The payloads that were acknowledged, by topic. */
type Acknowledged = Map<string, string[]>

const none = (): Acknowledged => new Map(topics.map((topic) => [topic, []]))

async function appendSome(log: EventLog, random: Random, all: Acknowledged, count: number) {
  for (let step = 0; step < count; step++) {
    const topic = random.pick(topics)
    const sizes = Array.from({ length: random.int(1, 8) }, () => random.pick([3, 50, 700]))
    const payloads = sizes.map((size) => Buffer.from(random.bytes(size)).toString('hex'))
    await log.append(topic, payloads)
    all.get(topic)!.push(...payloads)
  }
}

async function stored(log: EventLog): Promise<Acknowledged> {
  const found = none()
  for await (const event of log.read('*')) found.get(event.topic)!.push(event.text())
  return found
}

/** LevelDB never syncs its log, so any part of it may be left. */
async function loseLevelLogs(folder: string, random: Random): Promise<void> {
  for (const name of await readdir(folder)) {
    if (!name.endsWith('.log')) continue
    const path = join(folder, name)
    if (random.chance(0.5)) await rm(path)
    else await truncate(path, random.int(0, (await stat(path)).size))
  }
}

/** Where the last write ends: zeros may follow it. */
function endOf(bytes: Buffer): number {
  return bytes.findLastIndex((byte) => byte !== 0) + 1
}

/** Drops some sectors behind an offset, as disks write them in any order. */
function cutOff(bytes: Buffer, from: number, random: Random): Buffer {
  const sector = 512
  const end = Math.max(endOf(bytes) - 1, from)
  const cut = Buffer.from(bytes.subarray(0, random.int(from, end)))
  const lost = random.int(Math.floor(from / sector), Math.floor(cut.length / sector))
  for (let at = from; at < cut.length; at++) {
    const own = Math.floor(at / sector)
    if (own === lost || (own > lost && own % 3 === 0)) cut[at] = 0
  }
  return cut
}

async function lastSegment(folder: string): Promise<{ path: string; size: number }> {
  const names = await readdir(join(folder, 'segments'))
  const last = names
    .filter((name) => name.endsWith('.segment'))
    .sort()
    .at(-1)!
  const path = join(folder, 'segments', last)
  return { path, size: endOf(await readFile(path)) }
}

describe('after a loss of power', { timeout: randomTimeout }, () => {
  it('everything that was acknowledged with fsync is there', async () => {
    await assertForSeeds(8, async (random) => {
      await using folder = await tempFolder()
      const options = { largeBytes: 200, segmentBytes: 32 * 1024 }
      let path = join(folder.path, 'store')
      const all = none()
      for (let round = 0; round < 5; round++) {
        const log = await EventLog.open(new SegmentLevel(path, options))
        expect(await stored(log)).toEqual(all)
        expect(await problemsOf(log)).toEqual([])
        await appendSome(log, random, all, random.int(1, 60))
        const copy = `${path}.${round}`
        await copyAtOnce(path, copy)
        await loseLevelLogs(copy, random)
        const { path: last, size } = await lastSegment(copy)
        // The power failed during the next write.
        await appendSome(log, random, none(), 1)
        const written = await readFile(last.replace(copy, path))
        await writeFile(last, cutOff(written, size, random))
        await log.close()
        path = copy
      }
    })
  })

  it('a log that did not wait for the disk has lost only its last events', async () => {
    await assertForSeeds(8, async (random) => {
      await using folder = await tempFolder()
      const path = join(folder.path, 'store')
      const level = new SegmentLevel(path, { largeBytes: 200 })
      const log = await EventLog.open(level, { durability: 'os' })
      const all = none()
      await appendSome(log, random, all, random.int(1, 30))
      await level.sync()
      const { size: synced } = await lastSegment(path)
      const before = new Map([...all].map(([topic, payloads]) => [topic, payloads.length]))
      await appendSome(log, random, all, random.int(1, 30))
      const copy = `${path}.copy`
      await copyAtOnce(path, copy)
      await loseLevelLogs(copy, random)
      const { path: last, size } = await lastSegment(copy)
      await truncate(last, random.int(synced, size))
      const after = await EventLog.open(new SegmentLevel(copy))
      expect(await problemsOf(after)).toEqual([])
      for (const [topic, payloads] of await stored(after)) {
        expect(payloads).toEqual(all.get(topic)!.slice(0, payloads.length))
        expect(payloads.length).toBeGreaterThanOrEqual(before.get(topic)!)
      }
      await after.append('a', 'more')
      await after.close()
      await log.close()
    })
  })
})
