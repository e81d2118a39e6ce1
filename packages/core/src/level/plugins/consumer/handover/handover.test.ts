import { setImmediate as nextTurn } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import {
  type ConsumerOptions,
  EventLog,
  GoetheError,
  type TopicSelector,
} from '../../../../index.js'
import { type ManualClock, manualClock } from '../../../../testing.js'
import type { Consumer } from '../consumer.js'

let clock: ManualClock
/** The timers that are due while the process is blocked. */
let late: Set<() => void> | undefined
let level: MemoryLevel
let log: EventLog

beforeEach(async () => {
  const exact = manualClock()
  clock = {
    ...exact,
    setTimer(callback, delayMs) {
      let isCancelled = false
      const fire = () => void (isCancelled || callback())
      exact.setTimer(() => late?.add(fire) ?? fire(), delayMs)
      return () => void (isCancelled = true)
    },
  }
  level = new MemoryLevel()
  log = await EventLog.open(level, { clock })
})

afterEach(() => log.close())

async function restart(): Promise<void> {
  await log.close()
  await level.open()
  log = await EventLog.open(level, { clock })
}

function stall(ms: number): void {
  const due = (late = new Set())
  clock.advance(ms)
  late = undefined
  for (const fire of due) fire()
}

function append(payload: string, customer: number): Promise<unknown> {
  return log.append('jobs', { payload, tags: [`customer:${customer}`] })
}

/** The text of the next event. An embedded log in memory needs only a few turns to deliver one. */
function next(consumer: Consumer): { text: Promise<string>; isWaiting(): Promise<boolean> } {
  let isWaiting = true
  const text = consumer.take(1).then(([delivery]) => {
    isWaiting = false
    return delivery!.event.text()
  })
  text.catch(() => undefined)
  return {
    text,
    async isWaiting() {
      for (let turn = 0; turn < 50; turn++) await nextTurn()
      return isWaiting
    },
  }
}

it.each(['its end', 'ten seconds'])(
  'a replaced log waits for a handler until %s',
  async (limit) => {
    let replace!: (reason: GoetheError) => Promise<void>
    Object.assign(level, { whenReplaced: (listener: typeof replace) => (replace = listener) })
    await restart()
    await append('slow', 4)
    const finish = await new Promise<() => void>((begun) => {
      const consumer = log.consumer('jobs', 'bank', { orderBy: 'customer' })
      consumer
        .run(() => new Promise<void>(begun), { onError: () => undefined })
        .catch(() => undefined)
    })
    const replaced = replace(new GoetheError('GOETHE_FENCED', 'Replaced'))
    for (let turn = 0; turn < 50; turn++) await nextTurn()
    clock.advance(9999)
    expect(await Promise.race([replaced, nextTurn('waits')])).toBe('waits')
    if (limit === 'its end') finish()
    else clock.advance(1)
    await replaced
  },
)

describe.each<[string, TopicSelector]>([
  ['one topic', 'jobs'],
  ['all topics', '*'],
])('an ordered consumer of %s', (_, topics) => {
  const open = (options: ConsumerOptions = { orderBy: 'customer' }): Consumer =>
    log.consumer(topics, 'bank', options)

  function worker(busyKeys: string[] = [], endsWithLog = false): Consumer {
    const consumer = open()
    consumer.attend({ busyKeys, endsWithLog })
    return consumer
  }

  /** The first of the workers begins an event. */
  async function begin(...workers: Consumer[]): Promise<Consumer[]> {
    await append('slow', 4)
    await workers[0]!.take(1)
    return workers
  }

  it('waits for its earlier workers, and then keeps back only their keys', async () => {
    await begin(worker(), worker())
    await append('other', 5)
    await restart()
    const idle = worker()
    const first = next(idle)
    expect(await first.isWaiting()).toBe(true)
    const busy = worker(['customer:4'])
    expect(await first.text).toBe('other')
    const second = next(idle)
    expect(await second.isWaiting()).toBe(true)
    busy.attend({ busyKeys: [] })
    expect(await second.text).toBe('slow')
  })

  it('does not repeat a last attempt that its new order interrupts', async () => {
    const dead = { maxAttempts: 1, deadLetter: 'dead' }
    await append('slow', 4)
    await append('next', 4)
    await open(dead)[Symbol.asyncIterator]().next()
    const ordered = open({ ...dead, orderBy: 'customer' })
    ordered.attend({ busyKeys: [] })
    for (let turn = 0; turn < 50; turn++) await nextTurn()
    expect(await next(ordered).text).toBe('next')
  })

  it('waits ten seconds for a worker that has gone, and only once', async () => {
    await begin(worker(), worker())
    await restart()
    const first = next(worker())
    await first.isWaiting()
    clock.advance(9999)
    expect(await first.isWaiting()).toBe(true)
    clock.advance(1)
    await first.text
    await restart()
    expect(await next(worker()).text).toBe('slow')
  })

  it.each([
    [0, [32_000, 6000]],
    [0, [28_000]],
    [29_900, [1000]],
  ])('takes an ack after %i ms and stalls of the log for %j ms', async (ageMs, stalls) => {
    await append('slow', 4)
    const [delivery] = await worker().take(1)
    clock.advance(ageMs)
    for (const ms of stalls) stall(ms)
    clock.advance(4999)
    await expect(delivery!.ack()).resolves.toBeUndefined()
  })

  it('ends the delivery of a silent worker, although every timer is late', async () => {
    await append('slow', 4)
    const [delivery] = await worker().take(1)
    for (let count = 0; count < 25; count++) stall(2000)
    await expect(delivery!.ack()).rejects.toMatchObject({ code: 'GOETHE_DELIVERY_EXPIRED' })
  })

  it('waits for workers and their keys after the log was blocked', async () => {
    await begin(worker(), worker())
    await restart()
    const first = next(worker())
    await first.isWaiting()
    stall(60_000)
    expect(await first.isWaiting()).toBe(true)
    worker(['customer:4'])
    stall(60_000)
    expect(await first.isWaiting()).toBe(true)
    clock.advance(28_500)
    expect(await first.text).toBe('slow')
  })

  it('keeps the event of a local handler while the process is blocked', async () => {
    await append('slow', 4)
    const consumer = open({ maxAttempts: 1, deadLetter: 'failed' })
    const finish = await new Promise<() => void>((begun) => {
      void consumer.run(() => new Promise<void>(begun)).catch(() => undefined)
    })
    clock.advance(12_000)
    stall(32_000)
    finish()
    await consumer.idle()
    expect(await log.read('failed').toArray()).toEqual([])
  })

  it('counts a worker once that returns twice', async () => {
    await begin(worker(), worker())
    await restart()
    const returning = (formerName: string): Consumer => {
      const consumer = open()
      consumer.attend({ busyKeys: [], formerName })
      return consumer
    }
    returning('one')
    const first = next(returning('one'))
    await first.isWaiting()
    returning('one')
    expect(await first.isWaiting()).toBe(true)
    returning('other')
    expect(await first.text).toBe('slow')
  })

  it('still waits after a second restart', async () => {
    await begin(worker(), worker())
    await restart()
    await next(worker()).isWaiting()
    await restart()
    expect(await next(worker()).isWaiting()).toBe(true)
  })

  it('waits for workers whose server has stopped before the log', async () => {
    for (const one of await begin(worker(), worker())) {
      one.interrupt()
      await one.close()
    }
    await restart()
    expect(await next(worker()).isWaiting()).toBe(true)
  })

  it('gives the event of an interrupted worker to nobody', async () => {
    const [busy, idle] = await begin(worker(), worker())
    const first = next(idle!)
    busy!.interrupt()
    await busy!.close()
    expect(await first.isWaiting()).toBe(true)
  })

  it('does not take an embedded instance for an earlier worker', async () => {
    await begin(worker(), worker([], true))
    await restart()
    let hasEvent = false
    const taken = open()[Symbol.asyncIterator]().next()
    void taken.then(() => (hasEvent = true))
    for (let turn = 0; turn < 50; turn++) await nextTurn()
    expect(hasEvent).toBe(false)
    worker()
    await taken
  })

  it.each<[string, () => Promise<unknown>]>([
    ['one worker alone', () => begin(worker())],
    ['a worker that has closed', async () => (await begin(worker(), worker()))[1]!.close()],
    ['a worker in the process of the log', () => begin(worker(), worker([], true))],
  ])('does not wait for %s', async (_name, work) => {
    await work()
    await restart()
    expect(await next(worker()).text).toBe('slow')
  })

  it('does not wait in an embedded program', async () => {
    await append('slow', 4)
    await append('other', 5)
    await Promise.all([open(), open()].map((one) => one[Symbol.asyncIterator]().next()))
    await restart()
    expect((await open()[Symbol.asyncIterator]().next()).done).toBe(false)
  })

  it('does not wait once it has no order', async () => {
    await begin(worker(), worker())
    await restart()
    expect(await next(open({})).text).toBe('slow')
  })

  it('frees a key that is not renewed within the timeout', async () => {
    await append('slow', 4)
    const busy = worker(['customer:4'])
    const first = next(worker())
    clock.advance(29_999)
    busy.attend({ busyKeys: ['customer:4'] })
    clock.advance(29_999)
    expect(await first.isWaiting()).toBe(true)
    clock.advance(1)
    expect(await first.text).toBe('slow')
  })

  it('is not idle while an event waits for a busy key, which a close frees', async () => {
    await append('slow', 4)
    const busy = worker(['customer:4'])
    const idle = worker()
    const first = next(idle)
    let isIdle = false
    idle.idle().then(
      () => (isIdle = true),
      () => undefined,
    )
    expect([await first.isWaiting(), isIdle]).toEqual([true, false])
    await busy.close()
    expect(await first.text).toBe('slow')
  })

  it('lets no later message make a key busy', async () => {
    const one = worker()
    one.attend({ busyKeys: ['customer:4'] })
    await append('slow', 4)
    expect(await next(one).text).toBe('slow')
  })

  it('tells a busy worker that the log has closed', async () => {
    const reason = new Promise((onEnd) => open().attend({ busyKeys: ['customer:4'], onEnd }))
    await log.close()
    expect(await reason).toMatchObject({ code: 'GOETHE_CLOSED' })
  })

  it('does not change the history when its workers come and go', async () => {
    await begin(worker())
    await restart()
    const { point } = await log.history()
    const workers = [worker(), worker(), worker()]
    for (let turn = 0; turn < 50; turn++) await nextTurn()
    await workers[0]!.close()
    await restart()
    expect((await log.history()).point).toBe(point)
    expect(await next(worker()).isWaiting()).toBe(true)
  })
})
