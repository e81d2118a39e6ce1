import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { EventLog } from '@goethe/core'
import { expect, it } from 'vitest'
import { problemsOf } from '../../../core/tests-support/problems.js'
import { assertForSeeds, randomTimeout } from '../../../core/tests-support/seeds.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { logDatabase } from '../index.js'

const segmentBytes = 64 * 1024
const rounds = 200
const payloadOf = (sequence: number) => `${sequence} `.padEnd(1500, '.')

async function segmentBytesIn(folder: string): Promise<number> {
  let bytes = 0
  for (const name of await readdir(join(folder, 'segments'))) {
    if (name.endsWith('.segment')) bytes += (await stat(join(folder, 'segments', name))).size
  }
  return bytes
}

it('frees space below appends, readers and snapshots', { timeout: randomTimeout }, () =>
  assertForSeeds(2, async (random) => {
    await using folder = await tempFolder()
    const database = logDatabase(folder.path, { segmentBytes })
    await using log = await EventLog.open(database, { durability: 'os' })
    const append = (sequence: number) =>
      Promise.all(
        random
          .shuffle(['kept', 'short', 'long', 'deleted'])
          .map((topic) => log.append(topic, payloadOf(sequence))),
      )
    await append(1)
    await log.setRetention('short', { count: 3 })
    await log.setRetention('long', { count: 30 })

    const slowReader = log.read('kept', { follow: true })[Symbol.asyncIterator]()
    const read: string[] = []
    let snapshot = database.snapshot()
    const inSnapshot = async () => Buffer.concat(await database.values({ snapshot }).all())
    let before = await inSnapshot()
    for (let sequence = 2; sequence <= rounds; sequence++) {
      await append(sequence)
      if (random.chance(0.2)) await log.enforceRetention()
      if (random.chance(0.05)) await log.deleteTopic('deleted')
      if (random.chance(0.3)) read.push((await slowReader.next()).value.text())
      if (sequence % 50 > 0) continue
      expect(before.equals(await inSnapshot())).toBe(true)
      await snapshot.close()
      snapshot = database.snapshot()
      before = await inSnapshot()
    }
    await snapshot.close()
    while (read.length < rounds) read.push((await slowReader.next()).value.text())
    await slowReader.return?.()
    expect(read).toEqual(Array.from({ length: rounds }, (_, at) => payloadOf(at + 1)))

    const surplus = async () => (await segmentBytesIn(folder.path)) - 2 * database.space!.usedBytes
    await expect.poll(surplus).toBeLessThanOrEqual(segmentBytes)
    expect(database.space!.reclaimedBytes).toBeGreaterThan(0)
    expect(await problemsOf(log)).toEqual([])
  }),
)
