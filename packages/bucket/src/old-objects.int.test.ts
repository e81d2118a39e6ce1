/** Objects that a writer has uploaded long ago. */
import { expect, test } from 'vitest'
import { pass } from '../tests-support/process-clock.js'
import { newWorld } from '../tests-support/world.js'

test('a running writer reports an old part that the bucket has lost, within an hour', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await log.append('t', 'a')
  await log.bucket.purge()
  // The first checks after an opening and after a purge look at everything anyway.
  await pass(world.time, 300_000, 2000)
  const reported = new Promise((resolve) => log.once('error', resolve))
  const part = world.memory.names('parts/')[0]!
  world.memory.objects.delete(part)
  await pass(world.time, 3_600_000, 2000)
  expect(await reported).toMatchObject({
    code: 'GOETHE_CORRUPT',
    message: expect.stringContaining(part),
  })
})

test('a purge leaves no secret in a roll', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { bucket: { limits: { rollLinks: 8 } } })
  const isInRoll = async (): Promise<boolean> =>
    (await world.objectsWith('Gretchen')).some((name) => name.startsWith('rolls/'))
  while (!(await isInRoll())) {
    await log.append('people', { payload: 'Gretchen', tags: ['person:1'] })
    await log.bucket.flush()
  }
  await log.redact('people', { match: { tags: ['person:1'] }, reason: 'asked' })
  await log.bucket.purge()
  expect(await world.objectsWith('Gretchen')).toEqual([])
})
