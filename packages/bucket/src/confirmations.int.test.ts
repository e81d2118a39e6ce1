/** What a writer must not confirm: writes that the bucket lacks, and reads after it may have been replaced. */
import type { Clock } from '@goethe/core'
import { expect, test } from 'vitest'
import { ProcessClock } from '../tests-support/process-clock.js'
import { type Opening, type World, newWorld } from '../tests-support/world.js'

const fenced = { code: 'GOETHE_FENCED' }

/** Opens a log, and has another one replace it while its process stands still. */
async function replacedLog(world: World, options: Opening, suspends = false) {
  const own = new ProcessClock(world.time)
  // A suspended machine stops its monotonic clock.
  const clock: Clock = {
    now: () => own.now(),
    elapsedMs: () => (suspends ? 0 : own.elapsedMs()),
    setTimer: own.setTimer.bind(own),
  }
  const log = await world.open('one', { clock, ...options })
  await log.bucket.flush()
  own.freeze()
  await log.append('t', 'a')
  await world.open('two', { clock: new ProcessClock(world.time) })
  return log
}

test('a replaced writer rejects each flush of writes that the bucket lacks', async () => {
  await using world = await newWorld()
  const log = await replacedLog(world, {})
  await expect(log.bucket.flush()).rejects.toMatchObject(fenced)
  await expect(log.bucket.flush()).rejects.toMatchObject(fenced)
})

test('a replaced writer rejects a close if the bucket lacks writes', async () => {
  await using world = await newWorld()
  const log = await replacedLog(world, {})
  await expect(log.close()).rejects.toMatchObject(fenced)
})

test('a writer that was replaced while its machine was suspended confirms no read', async () => {
  await using world = await newWorld()
  const log = await replacedLog(world, {}, true)
  await expect(log.confirm()).rejects.toMatchObject(fenced)
})

test("with durability 'bucket', a writer confirms no read without the bucket", async () => {
  await using world = await newWorld()
  const log = await world.open('one', { clock: new ProcessClock(world.time), durability: 'bucket' })
  await log.bucket.flush()
  log.connection.fault = () => 'refused'
  await expect(log.confirm()).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
})
