import { EventLog, GoetheError, type ProjectionDescription } from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test, vi } from 'vitest'
import { type LevelTransaction, Projection, levelStore } from './index.js'

let clock: ManualClock
let log: EventLog
let isBroken: boolean
let projection: Projection<LevelTransaction>

beforeEach(async () => {
  clock = manualClock()
  log = await EventLog.open(new MemoryLevel(), { clock })
  isBroken = true
  projection = new Projection(log, ['orders', 'refunds'], {
    store: levelStore(new MemoryLevel(), 'sales'),
    apply(events) {
      if (isBroken && events.some((event) => event.text() === 'bad')) throw new Error('no price')
    },
    onError: () => undefined,
    clock,
  })
  return async () => {
    await projection.close()
    await log.close()
  }
})

async function listed(): Promise<ProjectionDescription | undefined> {
  return (await log.projections())[0]
}

/** Turns the clock until the list has these facts. */
async function untilListed(facts: object): Promise<void> {
  const afterPause = (): Promise<unknown> => {
    clock.advance(1000)
    return listed()
  }
  await expect.poll(afterPause, { interval: 1 }).toMatchObject(facts)
}

test('a running projection reports the event at which it fails, and its recovery', async () => {
  await log.append('orders', ['good', 'bad'])
  await log.append('refunds', 'later')
  const running = projection.run()
  const lastError = { message: 'Error: no price', event: { topic: 'orders', sequence: 2 } }
  await untilListed({ name: 'sales', state: 'retrying', lag: 2, lastError })
  isBroken = false
  await untilListed({ state: 'ok', lag: 0, lastError })
  await projection.close()
  await running
  expect(await listed()).toMatchObject({ state: 'ok' })
})

test('a projection that is closed while it waits for a retry has failed', async () => {
  await log.append('orders', 'bad')
  const running = projection.run()
  await untilListed({ state: 'retrying' })
  await projection.close()
  await running
  expect(await listed()).toMatchObject({ state: 'failed', lag: 1 })
})

test('catchUp reports a failure, but no message that may quote any of several events', async () => {
  await log.append('orders', ['good', 'bad'])
  await expect(projection.catchUp()).rejects.toThrow('no price')
  await projection.close()
  const lastError = { message: 'One of 2 events has failed' }
  expect(await listed()).toMatchObject({ state: 'failed', lag: 2, lastError })
})

test('progress is reported once a second, and when the projection closes', async () => {
  const running = projection.run()
  await expect.poll(listed, { interval: 1 }).toMatchObject({ state: 'ok' })
  const report = vi.spyOn(log, 'reportProjection')
  for (let count = 0; count < 5; count++) {
    await log.append('orders', 'good')
    await projection.catchUp()
  }
  await projection.close()
  await running
  expect(report).toHaveBeenCalledTimes(1)
  expect(await listed()).toMatchObject({ lag: 0 })
})

test('a projection without the right to report works, and asks only once', async () => {
  const refusal = new GoetheError('GOETHE_FORBIDDEN', 'no right')
  const report = vi.spyOn(log, 'reportProjection').mockRejectedValue(refusal)
  for (let count = 0; count < 2; count++) {
    await log.append('orders', 'good')
    await projection.catchUp()
    clock.advance(1000)
  }
  expect(await projection.lag()).toBe(0)
  expect(report).toHaveBeenCalledTimes(1)
})

test('an idle projection runs without writes until its signal fires', async () => {
  const stop = new AbortController()
  const running = projection.run({ signal: stop.signal }).catch(() => undefined)
  await untilListed({ isRunning: true })
  const before = await listed()
  clock.advance(60_000)
  await untilListed(before!)
  stop.abort()
  await running
  await expect
    .poll(listed, { interval: 1 })
    .toMatchObject({ isRunning: false, updatedAt: before!.updatedAt })
})

test('a projection does not run after catchUp', async () => {
  await projection.catchUp()
  await expect.poll(listed, { interval: 1 }).toMatchObject({ isRunning: false })
})
