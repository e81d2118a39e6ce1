/** What `limitEach` stores and costs, and how it goes on after a restart. The conformance suite has its other rules. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { Random } from '../../../../../tests-support/random.js'
import { UnsteadyLevel } from '../../../../../tests-support/unsteady-level.js'
import { retriesMax } from '../../../../contract/limits.js'
import { type ConsumerLimitEach, type ConsumerOptions, EventLog } from '../../../../index.js'
import { type ManualClock, manualClock } from '../../../../testing.js'
import type { Consumer, OwnDelivery } from '../consumer.js'

const two = { by: 'tenant', concurrency: 2 }
const rate = { by: 'tenant', count: 2, perMs: 5000 }

let clock: ManualClock
let level: UnsteadyLevel
let log: EventLog

beforeEach(async () => {
  clock = manualClock()
  level = new UnsteadyLevel(new Random(1))
  log = await EventLog.open(level, { clock })
})

afterEach(() => log.close())

async function append(tenants: readonly (string | number)[]): Promise<void> {
  const events = tenants.map((tenant) => ({ payload: 'job', tags: [`tenant:${tenant}`] }))
  for (let at = 0; at < events.length; at += 10_000)
    await log.append('jobs', events.slice(at, at + 10_000))
}

async function restart(how: string): Promise<void> {
  level.isBroken = how === 'crash'
  await log.close()
  level.isBroken = false
  log = await EventLog.open(level, { clock })
}

async function turns(): Promise<void> {
  for (let turn = 0; turn < 100; turn++) await nextTurn()
}

/** A worker as a server has it. */
function remote(limitEach: ConsumerLimitEach, busyKeys: string[] = []): Consumer {
  const worker = log.consumer('jobs', 'worker', {
    hold: false,
    limitEach,
    onWarning: () => undefined,
  })
  worker.attend({ busyKeys })
  return worker
}

/** Takes all that it can get. The result has the tenants of its deliveries, after the log has had enough turns. */
function greedy(worker: Consumer): () => Promise<string> {
  const taken: OwnDelivery[] = []
  const takeAll = async (): Promise<void> => {
    while (taken.length < taken.push(...(await worker.take(100))));
  }
  takeAll().catch(() => undefined)
  return () =>
    turns().then(() =>
      taken
        .map(({ event }) => event.tags[0]!.slice(-1))
        .sort((a, b) => (a < b ? -1 : 1))
        .join(''),
    )
}

async function storedStarts(): Promise<string[]> {
  const keys = await level.keys({ keyEncoding: 'utf8' }).all()
  return keys.map(String).filter((key) => key.startsWith('!meta!starts:'))
}

describe.each([
  ['a rate beside none', rate, { by: 'tenant', concurrency: 9 }],
  ['a concurrency beside none', two, { ...rate, count: 9 }],
  ['a rate beside a higher one', rate, { ...rate, count: 9 }],
])('workers with %s', (_, strict, loose) => {
  it.each([
    ['first', [strict, loose]],
    ['last', [loose, strict]],
  ])('all keep the strictest limit if it comes %s', async (_, definitions) => {
    const workers = definitions.map((definition) => greedy(remote(definition)))
    await turns()
    await append('aaaa'.split(''))
    expect((await Promise.all(workers.map((tenants) => tenants()))).join('')).toBe('aa')
  })
})

describe('a redaction', () => {
  it('deletes the stored starts of the values that it removes, whose rates still hold', async () => {
    await log.append('jobs', { payload: 'job', tags: ['tenant:a', 'user:1'] })
    await append('ab'.split(''))
    const tenants = greedy(remote(rate))
    expect(await tenants()).toBe('aab')
    await log.redact('jobs', { match: { tags: ['user:1'] }, reason: 'request', keepTags: [] })
    expect(await storedStarts()).toHaveLength(1)
    await append(['a'])
    expect(await tenants()).toBe('aab')
  })

  it('finds the starts of trimmed events in a log whose workers have not run since it opened', async () => {
    await append('ab'.split(''))
    expect(await greedy(remote(rate))()).toBe('ab')
    await restart('close')
    await log.trim('jobs', { before: 3 })
    await log.redact('jobs', { match: { tags: ['tenant:a'] }, reason: 'request', keepTags: [] })
    expect(await storedStarts()).toHaveLength(1)
  })
})

describe.each(['crash', 'close'])('after a %s of the log', (how) => {
  it('the starts of each value still count', async () => {
    await append('aaab'.split(''))
    expect(await greedy(remote(rate))()).toBe('aab')
    await restart(how)
    const tenants = greedy(remote(rate))
    expect(await tenants()).toBe('b')
    clock.advance(4999)
    expect(await tenants()).toBe('b')
    clock.advance(1)
    expect(await tenants()).toBe('aab')
  })

  it('the handlers of a returning worker keep their places', async () => {
    await append('aaaab'.split(''))
    await remote(two).take(3)
    remote(two)
    await turns()
    await restart(how)
    const tenants = greedy(remote(two))
    expect(await tenants()).toBe('')
    const back = remote(two, ['tenant:a', 'tenant:a'])
    expect(await tenants()).toBe('b')
    back.attend({ busyKeys: ['tenant:a'] })
    expect(await tenants()).toBe('ab')
    back.attend({ busyKeys: [] })
    expect(await tenants()).toBe('aab')
  })
})

it('an event leaves only when its start is stored', async () => {
  await append(['a'])
  const [delivery] = await remote(rate).take(1)
  expect(delivery).toBeDefined()
  await restart('crash')
  expect(await storedStarts()).toHaveLength(1)
})

it('an event that is given back unused leaves its start to the next', async () => {
  await append('aaa'.split(''))
  const worker = remote(rate)
  const reserved = await worker.reserve(2)
  const tenants = greedy(worker)
  expect(await tenants()).toBe('')
  reserved[0]!.begin()
  reserved[1]!.release()
  expect(await tenants()).toBe('a')
})

it('a short rate does not erase the starts of a long one', async () => {
  await append('aaaaaaaaaaaa'.split(''))
  for (const perMs of [3_600_000, 10, 20, 30, 40, 50, 60]) {
    const worker = remote({ ...rate, perMs })
    clock.advance(100)
    await worker.take(1)
    await worker.close()
  }
  await restart('close')
  expect(await greedy(remote({ ...rate, count: 7, perMs: 3_600_000 }))()).toBe('')
})

it('the store has no value, and nothing of an idle one', async () => {
  await append(['secret-a', 'secret-b'])
  const worker = remote(rate)
  await Promise.all((await worker.take(2)).map((delivery) => delivery.ack()))
  await worker.close()
  await log.redact('jobs', { match: { tags: ['tenant:secret-a'] }, reason: 'asked', keepTags: [] })
  const entries = await level.iterator({ keyEncoding: 'utf8', valueEncoding: 'utf8' }).all()
  expect(entries.join()).not.toContain('secret-a')
  expect(await storedStarts()).toHaveLength(1)
  for (let second = 0; second < 6; second++) clock.advance(1000)
  await turns()
  expect(await storedStarts()).toEqual([])
})

describe('in a large log', () => {
  let plain: MemoryLevel
  let writes = 0

  beforeEach(async () => {
    await log.close()
    plain = new MemoryLevel()
    plain.on('write', (operations: { value?: Uint8Array }[]) => {
      for (const { value } of operations) writes += 50 + (value?.length ?? 0)
    })
    log = await EventLog.open(plain, { clock })
  })

  it('a job writes at most 1.5 times as much with 10,000 values as with 10', async () => {
    const limitEach = { ...two, count: 1e6, perMs: 60_000 }
    const bytesWith = async (values: number): Promise<number> => {
      await append(Array.from({ length: 10_000 }, (_, index) => `${values}-${index % values}`))
      const worker = log.consumer('jobs', 'worker', { limitEach })
      const running = worker.run(() => undefined, { concurrency: 8 })
      writes = 0
      await worker.idle()
      await Promise.all([worker.close(), running])
      return writes
    }
    const few = await bytesWith(10)
    expect(await bytesWith(10_000)).toBeLessThanOrEqual(few * 1.5)
  })

  it('the events that a backlog has let pass keep their attempts in a restart', async () => {
    await append([...new Array<string>(3000).fill('a'), ...'b'.repeat(300).split('')])
    const first = remote(two)
    for (let count = 0; count < 400; count++) await (await first.take(1))[0]!.ack()
    const held = await first.take(3)
    await Promise.all(held.map((delivery) => delivery.nack({ delayMs: 0 })))
    await log.close()
    log = await EventLog.open(plain, { clock })
    const attempts: number[] = []
    const second = log.consumer('jobs', 'worker')
    while (attempts.length < 2900) {
      const taken = await second.take(256)
      attempts.push(...taken.map(({ attempt }) => attempt))
      await Promise.all(taken.map((delivery) => delivery.ack()))
    }
    expect(attempts.filter((attempt) => attempt !== 1)).toEqual(held.map(() => 2))
    expect(await log.cursor('jobs', 'worker').lag()).toBe(0)
  })

  it('a value starts behind a backlog, up to the look-ahead', async () => {
    await append([...new Array<string>(retriesMax).fill('a'), 'b', 'a', 'c'])
    const worker = remote({ ...two, concurrency: 1 })
    const take = async (): Promise<OwnDelivery> => (await worker.take(1))[0]!
    const [a, b] = [await take(), await take()]
    expect(b.event.tags).toEqual(['tenant:b'])
    const full = new Promise((resolve) => log.once('consumerFull', resolve))
    const next = take()
    await full
    await a.ack()
    await next
    expect((await take()).event.tags).toEqual(['tenant:c'])
  })

  it("a due retry does not wait behind another lane's backlog after a restart", async () => {
    await append([...new Array<string>(500).fill('a'), 'b'])
    const options: ConsumerOptions = { orderBy: 'tenant' }
    const first = log.consumer('jobs', 'worker', options)
    await first.take(1)
    await (await first.take(1))[0]!.postpone({ delayMs: 1000 })
    await first.close()
    clock.advance(1000)
    const second = log.consumer('jobs', 'worker', options)
    const tags: string[] = []
    while (tags.length < 2) {
      const [delivery] = await second.take(1)
      tags.push(...delivery!.event.tags)
      await delivery!.ack()
    }
    expect(tags).toContain('tenant:b')
  })
})
