import { type Delivery, type EventLog, GoetheError } from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { openLog } from '@goethe/store'
import { beforeEach, expect, test } from 'vitest'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'
import { type DeliveryHandler, runDeliveries } from './delivery-loop.js'

let clock: ManualClock
let log: EventLog
let stop: AbortController
let notes: unknown[]

beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  log = await openLog(folder, { clock: (clock = manualClock()) })
  stop = new AbortController()
  notes = []
  return () => log.close().then(remove)
})

const run = (handle: DeliveryHandler, parallel: number, limit?: number) =>
  runDeliveries(
    (signal) => log.consumer('jobs', 'worker', { maxAttempts: 1, deadLetter: 'dead', signal }),
    {
      handle,
      parallel,
      limit,
      onUnsettled: async (error) => void notes.push(error),
      signal: stop.signal,
    },
  )
const left = async () => ({
  lag: await log.cursor('jobs', 'worker').lag(),
  dead: (await log.read('dead').toArray()).length,
})
const timeout = new GoetheError('GOETHE_DEADLINE', 'No answer')
const ackTooLate = ({ ack }: Delivery) => ack().then(() => Promise.reject(timeout))

test.each([1, 2])(
  'a stopped loop for %i at a time handles all that it asked for',
  async (parallel) => {
    const running: (() => void)[] = []
    const loop = run(({ ack }) => new Promise<void>((end) => running.push(end)).then(ack), parallel)
    await log.append('jobs', 'one')
    await expect.poll(() => running.length).toBe(1)
    stop.abort()
    await log.append('jobs', ['two', 'three'])
    await expect.poll(() => running.length).toBe(parallel)
    for (const end of running) end()
    await loop
    expect(await left()).toEqual({ lag: 3 - parallel, dead: 0 })
  },
)

test('a limit leaves the other events untouched', async () => {
  await log.append('jobs', ['one', 'two', 'three'])
  await run(({ ack }) => ack(), 8, 2)
  expect(await left()).toEqual({ lag: 1, dead: 0 })
})

test('an unanswered ack is an error only if the loop ends, because nothing resends it then', async () => {
  await log.append('jobs', ['one', 'two'])
  await expect(run(ackTooLate, 1, 2)).rejects.toBe(timeout)
  expect(notes).toEqual([timeout])
})

test('an interrupted last attempt becomes a dead letter, after the other handlers have finished', async () => {
  await log.append('jobs', ['one', 'two'])
  const { promise: finished, resolve: finish } = Promise.withResolvers<void>()
  await run(async ({ event, ack }) => {
    if (event.sequence === 1) return finished.then(ack)
    setImmediate(finish)
    return 'interrupted'
  }, 2)
  await log.consumer('jobs', 'worker').idle()
  expect(await left()).toEqual({ lag: 0, dead: 1 })
})

test('a command that cannot start ends the loop, and makes no dead letter', async () => {
  await log.append('jobs', ['one', 'two'])
  await expect(run(() => Promise.reject(new Error('EMFILE')), 1)).rejects.toThrow('EMFILE')
  expect(await left()).toEqual({ lag: 2, dead: 0 })
})

test('a command may run for hours', async () => {
  await log.append('jobs', 'one')
  await run(
    async ({ ack }) => {
      await Promise.resolve()
      clock.advance(7_200_000)
      await ack()
    },
    1,
    1,
  )
  expect(await left()).toEqual({ lag: 0, dead: 0 })
})
