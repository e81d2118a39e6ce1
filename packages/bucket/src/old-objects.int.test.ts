/** Objects that a writer has uploaded long ago. */
import { randomUUID } from 'node:crypto'
import { expect, test } from 'vitest'
import { pass } from '../tests-support/process-clock.js'
import { newWorld } from '../tests-support/world.js'
import { seal } from './format/link.js'
import { names } from './format/names.js'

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
  await log.redact('people', { match: { tags: ['person:1'] }, reason: 'asked', keepTags: [] })
  await log.bucket.purge()
  expect(await world.objectsWith('Gretchen')).toEqual([])
})

test('the next writer deletes what arrives after a purge and a kill', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await log.append('t', 'a')
  await log.bucket.purge()
  await world.kill(log)
  const late = [names.part(2, 0), names.scratch()]
  for (const name of late) await world.memory.connect().put(name, seal({ index: 0 }).bytes)
  world.time.advance(3_600_000)
  await (await world.open('one')).close()
  expect(world.memory.names().filter((name) => late.includes(name))).toEqual([])
})

test.each([-3_600_000, 3_600_000])(
  'a purge deletes an unfinished upload whose time a copy has moved by %i ms, and no foreign file',
  async (offsetMs) => {
    await using world = await newWorld()
    const log = await world.open('one')
    await log.append('t', 'a')
    const [own, foreign] = [names.scratch(), `scratch/${randomUUID()}`]
    const upload = seal({ index: 0 }, Buffer.from('Gretchen')).bytes
    await world.memory.connect().put(own, upload.subarray(0, -1))
    await world.memory.connect().put(foreign, Buffer.from('notes'))
    for (const name of [own, foreign]) world.memory.objects.get(name)!.time += offsetMs
    await log.bucket.purge()
    expect(world.memory.names('scratch/')).toEqual([foreign])
  },
)
