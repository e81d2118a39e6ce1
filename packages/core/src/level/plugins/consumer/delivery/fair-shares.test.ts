/** How several workers split a few events, and how many writes the attempts of one worker need. */
import { expect, it } from 'vitest'
import { EventLog } from '../../../../index.js'
import { manualClock } from '../../../../testing.js'
import { NotingLevel } from '../../../../../tests-support/noting-level.js'
import { deliveriesPerTurn } from '../tuning.js'

const twice = { maxAttempts: 2, deadLetter: 'dead' }
const jobs = (count: number): string[] => Array<string>(count).fill('job')

it.each([
  [10, [5, 5]],
  [9, [3, 3, 3]],
  [1000, [1 + deliveriesPerTurn, 1 + deliveriesPerTurn]],
])('the waiting workers of a server get their shares of %i events', async (count, shares) => {
  await using log = await EventLog.open(new NotingLevel())
  const workers = shares.map(() => log.consumer('jobs', 'worker', twice))
  const taken = Promise.all(workers.map((worker) => worker.reserve(100)))
  await workers[0]!.idle()
  await log.append('jobs', jobs(count))
  expect((await taken).map(({ length }) => length)).toEqual(shares)
})

it.each([
  ['waits for them', true],
  ['asks later', false],
])('a worker that %s leaves no events to a busy one', async (_, waits) => {
  await using log = await EventLog.open(new NotingLevel())
  await log.append('jobs', jobs(1))
  const [busy, free] = [log.consumer('jobs', 'worker'), log.consumer('jobs', 'worker')]
  await busy.take(1)
  const early = waits ? free.take(10) : undefined
  await log.append('jobs', jobs(10))
  expect(await (early ?? free.take(10))).toHaveLength(10)
})

it('a worker that has finished its share gets the rest at once', async () => {
  await using log = await EventLog.open(new NotingLevel())
  const [small, large] = [log.consumer('jobs', 'worker'), log.consumer('jobs', 'worker')]
  const taken = Promise.all([small.take(1), large.take(20)])
  await small.idle()
  await log.append('jobs', jobs(20))
  const [, share] = await taken
  await Promise.all(share.map((delivery) => delivery.ack()))
  expect([share.length, (await large.take(20)).length]).toEqual([10, 9])
})

it('the share that a small worker leaves needs few requests', async () => {
  await using log = await EventLog.open(new NotingLevel())
  const [small, large] = [log.consumer('jobs', 'worker'), log.consumer('jobs', 'worker')]
  const taken = Promise.all([small.take(1), large.take(100)])
  await small.idle()
  await log.append('jobs', jobs(100))
  let [count, requests] = [(await taken).flat().length, 1]
  for (; count < 100; requests++) count += (await large.take(100)).length
  expect(requests).toBeLessThan(20)
})

it('workers with deadLetter take turns', async () => {
  await using log = await EventLog.open(new NotingLevel())
  const shares = [0, 0, 0]
  const { promise: finished, resolve: finish } = Promise.withResolvers<void>()
  const workers = shares.map(() => log.consumer('jobs', 'worker', twice))
  const running = workers.map((worker, index) => {
    const handle = (): Promise<void> => {
      shares[index]!++
      if (shares.reduce((sum, share) => sum + share) === 9) finish()
      return finished
    }
    return worker.run(handle, { concurrency: 10 })
  })
  await workers[0]!.idle()
  await log.append('jobs', jobs(9))
  await finished
  await Promise.all([...workers.map((worker) => worker.close()), ...running])
  expect(shares).toEqual([3, 3, 3])
})

it.each([
  ['first attempts share their writes', 2, 2],
  ['each only attempt waits for its own write', 1, 10],
])('%s', async (_, maxAttempts, writeCount) => {
  const database = new NotingLevel()
  await using log = await EventLog.open(database, { clock: manualClock() })
  await log.append('jobs', jobs(10))
  const writesAtStart = new Set<number>()
  const worker = log.consumer('jobs', 'worker', { maxAttempts, deadLetter: 'dead' })
  const handle = (): void => void writesAtStart.add(database.ended)
  const running = worker.run(handle, { concurrency: 10 })
  await worker.idle()
  await Promise.all([worker.close(), running])
  expect(writesAtStart.size).toBe(writeCount)
})
