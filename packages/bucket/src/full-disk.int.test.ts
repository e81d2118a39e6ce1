import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { ForgetfulDisk } from '../../store/tests-support/forgetful-disk.js'
import { entriesIn, newWorld, textsOf } from '../tests-support/world.js'

test.each([
  ['fsync', ['a']],
  ['bucket', ['a', 'b']],
] as const)(
  'after a full disk, the bucket and the log agree, with %s',
  async (durability, texts) => {
    await using world = await newWorld()
    using disk = new ForgetfulDisk(world.path('one'))
    const log = await world.open('one', { durability })
    await log.append('t', 'a')
    disk.fail('full')
    const code = durability === 'bucket' ? 'GOETHE_OUTCOME_UNKNOWN' : 'GOETHE_WRITE_FAILED'
    await expect(log.append('t', 'b')).rejects.toMatchObject({ code })
    await log.close().catch(() => undefined)
    disk.fail()
    const next = await world.open('one', { durability })
    expect(await textsOf(next)).toEqual(texts)
    await next.close()
    expect(await entriesIn(await world.restore())).toEqual(await entriesIn(world.path('one')))
  },
)

test('near the reserve of the disk, the log frees what it kept during an outage', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { segmentBytes: 4096, reserveBytes: 2 ** 50 })
  log.connection.fault = () => 'refused'
  for (let at = 0; at < 8; at++) await log.append('t', `${at}`.repeat(5000))
  await log.trim('t', { before: 8 })
  const state = (): string => readFileSync(world.path('one/segments/state'), 'utf8')
  await expect.poll(state).toContain('"isLapsed":true')
  log.connection.fault = () => undefined
  await log.close()
  expect(world.memory.names('checkpoints/')).toHaveLength(2)
  expect(await entriesIn(await world.restore())).toEqual(await entriesIn(world.path('one')))
})
