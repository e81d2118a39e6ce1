import { EventLog, GoetheError } from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { levelTally } from '../tests-support/level-tally.js'
import type { Tally } from '../tests-support/tally.js'
import { Projection, type ProjectionOptions } from './index.js'

let log: EventLog
let tally: Tally
let clock: ManualClock

beforeEach(async () => {
  log = await EventLog.open(new MemoryLevel())
  tally = levelTally(new MemoryLevel())
  clock = manualClock()
  await log.append('orders', ['a', 'b'])
  return () => Promise.all([log.close(), tally[Symbol.asyncDispose]()])
})

function holding(options: Partial<ProjectionOptions<unknown>> = {}): Projection<unknown> {
  return new Projection(log, 'orders', { ...tally.projection(1), clock, hold: true, ...options })
}

async function leftByTrim(): Promise<string[]> {
  await log.trim('orders', { before: 'end' })
  return (await log.read('orders').toArray()).map((event) => event.text())
}

test('a trim removes only what the projection has applied, also before and after it runs', async () => {
  await using projection = holding()
  expect(await log.trim('orders', { before: 3 })).toMatchObject({
    count: 0,
    heldBy: 'projection-tally',
  })
  await projection.catchUp()
  await log.append('orders', 'c')
  expect(await leftByTrim()).toEqual(['c'])
})

test('without the option, the hold is bounded', async () => {
  await using projection = holding({ hold: undefined })
  await projection.catchUp()
  await log.append('orders', 'c')
  expect(await leftByTrim()).toEqual(['c'])
  expect(await log.cursors()).toMatchObject([{ hold: false, boundedHold: true }])
})

test('a projection that may store no hold works, unless it asks for one', async () => {
  const refusal = new GoetheError('GOETHE_FORBIDDEN', "Missing permission 'consume'")
  const seek = vi.fn<() => Promise<void>>().mockRejectedValue(refusal)
  vi.spyOn(log, 'cursor').mockReturnValue({ seek, position: async () => undefined } as never)
  await using projection = holding({ hold: undefined })
  await projection.catchUp()
  await projection.catchUp({ upTo: await log.append('orders', 'c') })
  expect([await projection.lag(), seek.mock.calls.length]).toEqual([0, 1])
  await using asking = holding()
  await expect(asking.catchUp()).rejects.toBe(refusal)
})

const longList = [
  'orders',
  ...Array.from({ length: 40 }, (_, at) => `billing.invoices.region-${at}`),
]

test.for([undefined, false])(
  'a list that is too long for a cursor works with hold: %s, and stops at a trim',
  async (hold) => {
    await using projection = new Projection(log, longList, { ...tally.projection(1), clock, hold })
    await projection.catchUp()
    expect([await projection.lag(), await log.cursors()]).toEqual([0, []])
    await log.append('orders', 'c')
    expect(await leftByTrim()).toEqual([])
    await expect(projection.catchUp()).rejects.toMatchObject({ code: 'GOETHE_EVENT_NOT_FOUND' })
  },
)

test('such a list refuses a hold that the program asks for', () => {
  const options = { ...tally.projection(1), hold: true }
  expect(() => new Projection(log, longList, options)).toThrow('must fit in 700 bytes')
})

test.for([1, 2])(
  'such a list in version %s ends the hold of the earlier topics',
  async (version) => {
    await using earlier = holding({ hold: undefined })
    await earlier.catchUp()
    await earlier.close()
    await using projection = new Projection(log, longList, { ...tally.projection(version), clock })
    await projection.catchUp({ upTo: await log.append('orders', 'c') })
    expect(await leftByTrim()).toEqual([])
  },
)

test('a running projection moves its hold after a pause, and when it closes', async () => {
  await using projection = holding()
  const running = projection.run()
  await expect.poll(() => projection.lag(), { timeout: 20_000 }).toBe(0)
  expect(await leftByTrim()).toEqual(['a', 'b'])
  clock.advance(1000)
  await expect.poll(leftByTrim, { timeout: 20_000 }).toEqual([])
  await log.append('orders', 'c')
  await expect.poll(() => projection.lag(), { timeout: 20_000 }).toBe(0)
  await projection.close()
  await running
  expect(await leftByTrim()).toEqual([])
})

test.for([true, undefined])(
  'after catchUp, a running projection with hold %s holds no applied event',
  async (hold) => {
    await using projection = holding({ hold })
    void projection.run()
    await projection.catchUp()
    expect(await leftByTrim()).toEqual([])
    await projection.catchUp({ upTo: await log.append('orders', 'c') })
    expect(await leftByTrim()).toEqual([])
  },
)

test.for([true, false])(
  'a signal ends the wait of catchUp for the move of the hold; running: %s',
  async (isRunning) => {
    await using projection = holding({ hold: undefined })
    if (isRunning) void projection.run()
    await projection.catchUp()
    const upTo = await log.append('orders', 'c')
    const stop = new AbortController()
    const cursor = log.cursor('orders', 'projection-tally', { hold: 'bounded' })
    let unblock!: () => void
    const blocked = new Promise<void>((resolve) => (unblock = resolve))
    const seek = async (position: { after: bigint }): Promise<void> => {
      stop.abort()
      await blocked
      await cursor.seek(position)
    }
    vi.spyOn(log, 'cursor').mockReturnValueOnce({ seek } as never)
    await projection.catchUp({ upTo, signal: stop.signal })
    expect([await projection.lag(), await leftByTrim()]).toEqual([0, ['c']])
    unblock()
    await projection.close()
    expect(await leftByTrim()).toEqual([])
  },
)

test('concurrent calls share the moves that release what another instance has applied', async () => {
  await using projection = holding()
  await projection.catchUp()
  const upTo = await log.append('orders', 'c')
  // The other instance has no permission to move the hold.
  const refusal = new GoetheError('GOETHE_FORBIDDEN', "Missing permission 'consume'")
  const cursor = vi.spyOn(log, 'cursor')
  cursor.mockReturnValueOnce({ seek: () => Promise.reject(refusal) } as never)
  await using other = holding({ hold: undefined })
  await other.catchUp()
  expect(await leftByTrim()).toEqual(['c'])
  cursor.mockClear()
  await Promise.all(Array.from({ length: 50 }, () => projection.catchUp({ upTo })))
  expect(cursor.mock.calls.length).toBeLessThan(25)
  expect(await leftByTrim()).toEqual([])
})

test('the hold moves back before the projection fills an emptied read model again', async () => {
  const database = new MemoryLevel()
  await using own = levelTally(database)
  const left: string[][] = []
  const apply = async (): Promise<void> => void left.push(await leftByTrim())
  await using projection = holding({ ...own.projection(1), apply })
  await projection.catchUp()
  await database.clear()
  await projection.catchUp({ upTo: await log.append('orders', 'c') })
  expect(left.at(-1)).toEqual(['a', 'b', 'c'])
})

test('a call that applies nothing does not move the hold', async () => {
  await using projection = holding()
  await projection.catchUp()
  const cursor = vi.spyOn(log, 'cursor')
  await projection.catchUp()
  expect(cursor).not.toHaveBeenCalled()
})

test('with a query, it lets other events go, and reports no gap for them', async () => {
  const onError = vi.fn<(error: unknown) => void>()
  const paid = { type: 'Paid', payload: 'paid' }
  await using projection = holding({ match: { types: ['Paid'] }, onError })
  await log.append('orders', paid)
  await projection.catchUp()
  await log.append('orders', ['other', paid, 'later'])
  expect(await leftByTrim()).toEqual(['paid', 'later'])
  await projection.catchUp()
  expect(await tally.read()).toEqual(['3 paid', '5 paid'])
  expect(onError).not.toHaveBeenCalled()
})

test('a gap from a time without the hold is still reported', async () => {
  const onError = vi.fn<(error: unknown) => void>()
  const options = { match: { types: ['Paid'] }, onError }
  await using before = holding({ ...options, hold: undefined })
  await before.catchUp()
  await log.append('orders', { type: 'Paid' })
  await log.setHold('orders', 'projection-tally', false)
  await leftByTrim()
  await using after = holding(options)
  await after.catchUp()
  expect(String(onError.mock.calls[0]?.[0])).toContain('may have missed')
})

test('the earlier version leaves the events that a new one has yet to apply', async () => {
  await using first = holding()
  await first.catchUp()
  await using failing = holding({ version: 2, apply: () => Promise.reject(new Error('Not yet')) })
  await expect(failing.catchUp()).rejects.toThrow('Not yet')
  await first.catchUp({ upTo: await log.append('orders', 'c') })
  expect(await leftByTrim()).toEqual(['a', 'b', 'c'])
  await using second = holding({ version: 2 })
  await second.catchUp()
  expect(await leftByTrim()).toEqual([])
})

test.for([true, false])(
  'a version with other topics ends the earlier hold; restarted: %s',
  async (isRestarted) => {
    const options = { ...tally.projection(2), clock, hold: true }
    const topics = ['orders', 'refunds']
    await using first = holding()
    await first.catchUp()
    await log.append('orders', 'c')
    if (isRestarted) {
      const apply = (): Promise<void> => Promise.reject(new Error('Not yet'))
      await using failing = new Projection(log, topics, { ...options, apply })
      await failing.catchUp().catch(() => undefined)
    }
    expect(await log.cursors()).toHaveLength(isRestarted ? 2 : 1)
    await using second = new Projection(log, topics, options)
    await second.catchUp()
    await log.append('orders', 'd')
    expect(await leftByTrim()).toEqual(['d'])
  },
)

test('a hold that stays behind on earlier topics causes a warning', async () => {
  const remedy = "cursor('orders', 'projection-tally').delete()"
  const warn = vi.spyOn(console, 'warn').mockReturnValue()
  onTestFinished(() => warn.mockRestore())
  await using first = holding()
  await first.catchUp()
  for (const isHeld of [false, true]) {
    await log.setHold('orders', 'projection-tally', isHeld)
    await using second = new Projection(log, '*', { ...tally.projection(1), hold: true })
    await second.catchUp()
    expect(warn.mock.calls).toEqual(isHeld ? [[expect.stringContaining(remedy)]] : [])
  }
})

test('false also ends the hold of an earlier version with other topics', async () => {
  await using first = holding()
  await first.catchUp()
  await using second = new Projection(log, '*', { ...tally.projection(2), hold: false })
  await second.catchUp()
  expect(await log.cursors()).toEqual([])
})

test('the hold stays and moves without the option, and false deletes its cursor', async () => {
  await holding().close()
  await using without = holding({ hold: undefined })
  await without.catchUp()
  await log.append('orders', 'c')
  expect(await leftByTrim()).toEqual(['c'])
  expect(await log.cursors()).toMatchObject([{ hold: true }])
  await using released = holding({ hold: false })
  await released.catchUp()
  expect(await log.cursors()).toEqual([])
})

test.each([
  ['runs', 0],
  ['runs through a client, which has no id', 0],
  ['is closed', 1],
  ['runs only on another log', 1],
])('a test that skips months while a projection %s gets %i warnings', async (kind, count) => {
  const printed = vi.spyOn(console, 'warn').mockImplementation(() => undefined)
  onTestFinished(() => printed.mockRestore())
  const time = manualClock()
  await using kept = await EventLog.open(new MemoryLevel(), { clock: time })
  await kept.setRetention('orders', { count: 1 })
  await kept.setHold('orders', 'projection-tally', true)
  const client = new Proxy(kept, {
    get: (_, key) => (key === 'id' ? undefined : Reflect.get(kept, key)?.bind?.(kept)),
  })
  const source = kind.includes('another') ? log : kind.includes('client') ? client : kept
  await using projection = new Projection(source, 'orders', {
    ...tally.projection(1),
    clock,
    hold: true,
  })
  const running = projection.run()
  await projection.catchUp()
  if (kind === 'is closed') await projection.close()
  for (let month = 0; month < 2; month++) {
    await kept.append('orders', ['a', 'b'])
    if (kind !== 'is closed') await projection.catchUp()
    time.advance(30 * 86_400_000)
    await kept.enforceRetention()
  }
  await Promise.all([projection.close(), running])
  expect(printed.mock.calls.filter(([text]) => /OLD_HOLD/.test(text))).toHaveLength(count)
})
