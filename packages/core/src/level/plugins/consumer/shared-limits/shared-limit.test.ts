/** What a limit stores, and how it goes on after a restart. The conformance suite has its other rules. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { Random } from '../../../../../tests-support/random.js'
import { UnsteadyLevel } from '../../../../../tests-support/unsteady-level.js'
import { type ConsumerLimit, EventLog } from '../../../../index.js'
import { type ManualClock, manualClock } from '../../../../testing.js'
import type { Consumer, OwnDelivery } from '../consumer.js'

const two = { name: 'api', concurrency: 2 }
const rate = { name: 'api', count: 32, perMs: 5000 }
const key = Buffer.from('!meta!limit:api')

let clock: ManualClock
let level: UnsteadyLevel
let log: EventLog

beforeEach(async () => {
  clock = manualClock()
  level = new UnsteadyLevel(new Random(1))
  log = await EventLog.open(level, { clock })
  await log.append('jobs', new Array<string>(200).fill('job'))
})

afterEach(() => log.close())

async function restart(how: string): Promise<void> {
  level.isBroken = how === 'crash'
  await log.close()
  level.isBroken = false
  log = await EventLog.open(level, { clock })
}

/** A worker as a server has it. */
function remote(limit: ConsumerLimit, workerId: string, busyCount = 0): Consumer {
  const worker = log.consumer('jobs', 'worker', { limit })
  worker.attend({ busyKeys: [], workerId, busyCount })
  return worker
}

/** Takes all that it can get. The result counts its deliveries, after the log has had enough turns. */
function greedy(limit: ConsumerLimit): () => Promise<number> {
  const worker = remote(limit, 'greedy')
  const taken: OwnDelivery[] = []
  const takeAll = async (): Promise<void> => {
    for (;;) taken.push(...(await worker.take(100)))
  }
  takeAll().catch(() => undefined)
  return () => turns().then(() => taken.length)
}

async function turns(): Promise<void> {
  for (let turn = 0; turn < 100; turn++) await nextTurn()
}

function countWrites(): () => number {
  let count = 0
  level.on('write', (operations: { key: Uint8Array }[]) => {
    count += operations.filter((one) => key.equals(Buffer.from(one.key))).length
  })
  return () => count
}

describe.each(['crash', 'close'])('after a %s of the log', (how) => {
  it('the places of a remote worker stay in use for ten seconds', async () => {
    await remote(two, 'first').take(1)
    await restart(how)
    const count = greedy(two)
    expect(await count()).toBe(1)
    clock.advance(9999)
    expect(await count()).toBe(1)
    clock.advance(1)
    expect(await count()).toBe(2)
  })

  it('a worker that returns keeps the places of its busy handlers, also in a second restart', async () => {
    await remote(two, 'first').take(2)
    await restart(how)
    await greedy(two)()
    await restart(how)
    const count = greedy(two)
    const back = remote(two, 'first', 1)
    expect(await count()).toBe(1)
    clock.advance(20_000)
    expect(await count()).toBe(1)
    back.attend({ busyKeys: [], workerId: 'first', busyCount: 0 })
    expect(await count()).toBe(2)
  })

  it("the places of the log's own process are free", async () => {
    await log.consumer('jobs', 'worker', { limit: two })[Symbol.asyncIterator]().next()
    await restart(how)
    expect(await greedy(two)()).toBe(2)
  })

  it('the rate counts the earlier starts, and after a crash those booked in advance', async () => {
    const worker = remote(rate, 'first')
    for (let started = 0; started < 20; started++) await worker.take(1)
    await restart(how)
    const count = greedy(rate)
    const left = how === 'crash' ? 11 : 12
    expect(await count()).toBe(left)
    clock.advance(4999)
    expect(await count()).toBe(left)
    clock.advance(1)
    expect(await count()).toBe(left + 32)
  })
})

it.each([
  ['has closed', 2],
  ['was sent away by its stopping server', 0],
])('a worker that %s leaves %i places to the next log', async (_, free) => {
  const worker = remote(two, 'first')
  await worker.take(2)
  if (free === 0) worker.interrupt()
  await worker.close()
  await restart('crash')
  expect(await greedy(two)()).toBe(free)
})

it('a report of busy handlers takes no place that is free', async () => {
  await remote(two, 'first').take(1)
  await restart('crash')
  remote(two, 'first', 2)
  remote(two, 'stranger', 2)
  expect(await greedy(two)()).toBe(1)
})

it('a worker refills its places without a write', async () => {
  const writes = countWrites()
  const worker = remote(two, 'first')
  for (let round = 0; round < 20; round++) await (await worker.take(1))[0]!.ack()
  expect(writes()).toBe(1)
})

it.each([
  [999, 0],
  [1000, 1],
])('workers take turns without a write; a crash %i ms later leaves %i places', async (ms, free) => {
  const writes = countWrites()
  const workers = [remote(two, 'first'), remote(two, 'second')]
  for (let round = 0; round < 20; round++) await (await workers[round % 2]!.take(1))[0]!.ack()
  await workers[0]!.take(1)
  expect(writes()).toBe(2)
  clock.advance(ms)
  await turns()
  await restart('crash')
  const count = greedy(two)
  expect(await count()).toBe(free)
  remote(two, 'second')
  expect(await count()).toBe(1)
})

it('a start that cannot be stored is not delivered', async () => {
  const worker = remote({ ...rate, count: 2 }, 'first')
  await worker.take(1)
  level.isBroken = true
  await expect(worker.take(1)).rejects.toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
})

it('the window of a start begins when the program has the event, and an unused one is free', async () => {
  const limit = { ...rate, count: 2 }
  const [late, unused] = await remote(limit, 'first').reserve(2)
  const count = greedy(limit)
  expect(await count()).toBe(0)
  unused!.release()
  expect(await count()).toBe(1)
  clock.advance(3000)
  late!.begin()
  await turns()
  clock.advance(2000)
  expect(await count()).toBe(2)
})

it('a seek frees the places', async () => {
  await remote(two, 'first').take(2)
  const count = greedy(two)
  await log.cursor('jobs', 'worker').seek('start')
  expect(await count()).toBe(2)
})

it('a limit without workers deletes its record when its window is empty', async () => {
  const worker = remote(rate, 'first')
  await worker.take(1)
  await worker.close()
  expect(await level.get(key)).toBeDefined()
  clock.advance(5000)
  await turns()
  expect(await level.get(key)).toBeUndefined()
})

it('a damaged record is reported', async () => {
  await level.put(key, Buffer.from('damaged'))
  await expect(remote(two, 'first').take(1)).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
})
