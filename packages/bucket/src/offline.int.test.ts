/** A directory that is opened without its bucket. */
import { renameSync } from 'node:fs'
import { openLog } from '@goethe/store'
import { expect, onTestFinished, test, vi } from 'vitest'
import { copyRunning } from '../../core/tests-support/copy-running.js'
import { problemsOf } from '../../core/tests-support/problems.js'
import { filesWith } from '../../store/tests-support/files-with.js'
import { pass } from '../tests-support/process-clock.js'
import { newWorld, textsOf } from '../tests-support/world.js'

const secret = { payload: `Gretchen ${'x'.repeat(2000)}`, tags: ['person:1'] }

test('a standby still follows after it was read, verified and erased, whatever was due', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { holdScheduled: true })
  await log.append('people', secret)
  await log.append('brief', 'old')
  await log.setRetention('brief', { ageMs: 1000 })
  await log.schedule('t', 'due', { key: 'due', delayMs: 1000 })
  await log.bucket.flush()
  await log.redact('people', { match: { tags: ['person:1'] }, reason: 'asked', keepTags: [] })
  await log.bucket.flush()
  renameSync(await world.restore(), world.path('standby'))
  expect(filesWith(world.path('standby'), 'Gretchen')).not.toEqual([])

  const looking = await openLog(world.path('standby'), {
    clock: world.clock,
    index: { interval: '1m' },
  })
  await pass(world.time, 180_000, 30_000)
  expect(await problemsOf(looking)).toEqual([])
  await looking.waitForErasure()
  expect(await textsOf(looking)).toEqual(['', 'old'])
  await looking.close()
  expect(filesWith(world.path('standby'), 'Gretchen')).toEqual([])

  await log.append('t', 'later')
  await log.close()
  expect(await textsOf(await world.open('standby'))).toContain('later')
})

test('without its bucket, a log appends due events once the program has written', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await log.schedule('t', 'due', { key: 'due', delayMs: 1000 })
  await log.close()
  world.time.advance(1000)
  await using offline = await openLog(world.path('one'), { clock: world.clock })
  await offline.append('t', 'a')
  const events = await offline.read('t', { follow: true, limit: 2 }).toArray()
  expect(events.map((event) => event.text())).toEqual(['a', 'due'])
})

test('a directory whose bucket may have a later write takes none without it', async () => {
  await using world = await newWorld()
  const log = await world.open('one', { durability: 'bucket' })
  await log.append('t', 'a')
  log.connection.fault = () => 'lost'
  const doubtful = log.append('t', 'doubtful').catch(() => undefined)
  await new Promise((resolve) => log.once('error', resolve))
  await Promise.all([world.kill(log), doubtful])

  const offline = await openLog(world.path('one'))
  expect(await textsOf(offline)).toEqual(['a'])
  await expect(offline.append('t', 'b')).rejects.toThrow('with its bucket')
  await offline.close()
  const connection = world.memory.connect()
  connection.fault = () => 'refused'
  await expect(world.open('one', { connection })).rejects.toThrow(/refused$/)
  expect(await textsOf(await world.open('one'))).toEqual(['a', 'doubtful'])
})

test("a log with durability 'bucket' that closes in an outage takes writes without it", async () => {
  await using world = await newWorld()
  const log = await world.open('one', { durability: 'bucket' })
  await log.append('t', 'a')
  log.connection.fault = () => 'refused'
  await log.close()
  const offline = await openLog(world.path('one'))
  await offline.append('t', 'b')
  await offline.close()
  await (await world.open('one', { durability: 'bucket' })).close()
  expect(await textsOf(await world.open('two'))).toEqual(['a', 'b'])
})

test('a snapshot with a redaction that was not shipped yet still follows after it was read', async () => {
  await using world = await newWorld()
  const log = await world.open('one')
  await log.append('people', secret)
  await log.bucket.flush()
  await log.redact('people', { match: { tags: ['person:1'] }, reason: 'asked', keepTags: [] })
  copyRunning(world.path('one'), world.path('snapshot'))
  await log.append('t', 'later')
  await log.close()
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 2 * 86_400_000 })
  onTestFinished(() => void vi.useRealTimers())
  const looking = await openLog(world.path('snapshot'))
  expect(await textsOf(looking)).toEqual([''])
  await looking.close()
  expect(await textsOf(await world.open('snapshot'))).toEqual(['', 'later'])
})
