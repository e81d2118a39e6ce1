import { setImmediate } from 'node:timers/promises'
import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test, vi } from 'vitest'
import { levelTally } from '../tests-support/level-tally.js'
import type { Tally } from '../tests-support/tally.js'
import { Projection } from './index.js'

let log: EventLog
let tally: Tally

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  log = await EventLog.open(new MemoryLevel())
  tally = levelTally(new MemoryLevel())
  return async () => {
    await Promise.all([log.close(), tally[Symbol.asyncDispose]()])
    vi.useRealTimers()
  }
})

/** All is in memory, so these turns finish whatever needs no timer. */
async function settle(): Promise<void> {
  for (let turn = 0; turn < 100; turn++) await setImmediate()
}

async function append(data: string, thenMs = 0): Promise<void> {
  await log.append('orders', data)
  await settle()
  vi.advanceTimersByTime(thenMs)
  await settle()
}

function start() {
  const options = tally.projection(1)
  const transactions = vi.spyOn(options.store, 'update')
  const projection = new Projection(log, 'orders', options)
  const running = projection.run()
  return { projection, transactions, stop: () => projection.close().then(() => running) }
}

test('one of three instances opens the transactions, and another takes over when it stops', async () => {
  const instances = [start(), start(), start()]
  const counts = () => instances.map(({ transactions }) => transactions.mock.calls.length)
  const countAnew = () => instances.forEach(({ transactions }) => transactions.mockClear())
  await settle()
  await append('a')
  countAnew()
  for (const data of ['b', 'c', 'd']) await append(data, 250)
  expect(counts().toSorted((one, other) => one - other)).toEqual([0, 0, 3])

  await instances[counts().indexOf(3)]!.stop()
  await append('e', 250)
  countAnew()
  await append('f')
  expect(counts().toSorted((one, other) => one - other)).toEqual([0, 0, 1])
  expect(await tally.read()).toEqual(['1 a', '2 b', '3 c', '4 d', '5 e', '6 f'])
  await Promise.all(instances.map(({ stop }) => stop()))
})

test('an instance does not wait after its own catchUp() has overtaken it', async () => {
  const { projection, transactions, stop } = start()
  await settle()
  transactions.mockImplementationOnce(async (plan) => {
    await projection.catchUp()
    await tally.projection(1).store.update(plan)
  })
  await append('a')
  await append('b')
  expect(await tally.read()).toEqual(['1 a', '2 b'])
  await stop()
})
