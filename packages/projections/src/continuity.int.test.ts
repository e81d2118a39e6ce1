import { Readable } from 'node:stream'
import { EventLog, type EventLogApi } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { beforeEach, describe, expect, test } from 'vitest'
import { copyOf, withoutHistory } from '../../core/tests-support/copies.js'
import { steadyLevel } from '../../core/tests-support/unsteady-level.js'
import { logs } from '../../emmett/tests-support/logs.js'
import type { Tally } from '../tests-support/tally.js'
import { levelTally } from '../tests-support/level-tally.js'
import { Projection, type ProjectionOptions } from './index.js'

const missing = { code: 'GOETHE_EVENT_NOT_FOUND' }

describe.each([
  ['orders', 'an embedded log'],
  ['*', 'the log of a server'],
])('a projection of %s in %s', (topics, kind) => {
  let log: EventLogApi
  let tally: Tally
  let errors: unknown[]

  beforeEach(async () => {
    const opened = await logs[kind]!()
    log = opened.log
    tally = levelTally(new MemoryLevel())
    errors = []
    return () => opened[Symbol.asyncDispose]()
  })

  function project(options: Partial<ProjectionOptions<unknown>> = {}, of = log) {
    const onError = (error: unknown): void => void errors.push(error)
    return new Projection(of, topics, { ...tally.projection(1), hold: false, onError, ...options })
  }

  test.each([3, 4])('stops if events before %i were trimmed too early', async (before) => {
    await log.append('orders', 'a')
    await project().catchUp()
    await log.append('orders', ['b', 'c'])
    await log.trim('orders', { before })
    await expect(project().catchUp()).rejects.toMatchObject(missing)
    await log.append('orders', 'd')
    await project({ skipTrimmed: true }).catchUp()
    await project().catchUp()
    expect((await tally.read()).at(-1)).toBe('4 d')
  })

  test('stops if a trim overtakes it while it is built', async () => {
    await log.append(
      'orders',
      Array.from({ length: 1003 }, () => 'a'),
    )
    await log.trim('orders', { before: 2 })
    const stop = new AbortController()
    const begun = project({ apply: () => stop.abort(), skipTrimmed: true })
    await expect(begun.catchUp({ signal: stop.signal })).rejects.toMatchObject({
      code: 'GOETHE_ABORTED',
    })
    await log.trim('orders', { before: 1003 })
    await expect(project().catchUp()).rejects.toMatchObject(missing)
  })

  test('needs no event that it has applied, or that was trimmed before it began', async () => {
    await log.append('orders', 'a')
    await log.append('orders-old', 'gone')
    await log.trim('orders-old', { before: 2 })
    await project({ skipTrimmed: true }).catchUp()
    await log.append('orders', 'b')
    await project().catchUp()
    await log.append('orders', 'c')
    await log.trim('orders', { before: 3 })
    await project().catchUp()
    expect([await tally.read(), errors]).toEqual([['1 a', '2 b', '3 c'], []])
  })

  test('reports trimmed events that may have matched, and goes on', async () => {
    const projection = project({ match: { types: ['Paid'] } })
    await projection.catchUp()
    await log.append('orders', ['a', { type: 'Paid', payload: 'b' }])
    await log.trim('orders', { before: 2 })
    await projection.catchUp()
    expect([await tally.read(), errors]).toMatchObject([['2 b'], [missing]])
  })

  test('goes on after a topic was deleted', async () => {
    await log.append('orders', 'a')
    await project().catchUp()
    await log.deleteTopic('orders')
    await log.append('orders', 'b')
    await project().catchUp()
    expect(await tally.read()).toEqual(['1 a', '1 b'])
    expect(errors).toMatchObject(topics === '*' ? [] : [missing])
  })

  test('stops if a new topic of the same name was trimmed up to its next sequence', async () => {
    await log.append('orders', 'a')
    await project().catchUp()
    await log.deleteTopic('orders')
    await log.append('orders', ['trimmed', 'b'])
    await log.trim('orders', { before: 2 })
    await expect(project().catchUp()).rejects.toMatchObject(missing)
    expect(await tally.read()).toEqual(['1 a'])
  })

  test('reports a topic that was deleted before it saw any of its events', async () => {
    await project().catchUp()
    await log.append('orders', 'a')
    await log.deleteTopic('orders')
    await project().catchUp()
    await project(tally.projection(2)).catchUp()
    expect(errors).toMatchObject([{ ...missing, details: { topic: 'orders' } }])
  })

  /** Applies two events of another log, and restores a backup that has `count` of them. */
  async function restore(count: number): Promise<void> {
    await using lost = await EventLog.open(new MemoryLevel())
    const backup: Uint8Array[] = []
    for (const sequence of [1, 2]) {
      await lost.append('orders', 'old')
      if (sequence === count) await lost.exportTo((chunk) => void backup.push(Buffer.from(chunk)))
    }
    await project({}, lost).catchUp()
    if (count > 0) await log.importFrom(Readable.from(backup))
  }

  test.each([0, 1])('stops if a restored log has %i of its 2 events', async (count) => {
    await restore(count)
    await expect(project().catchUp()).rejects.toMatchObject(missing)
    await expect(project().lag()).rejects.toMatchObject(missing)
    await log.append('orders', ['a', 'b', 'c'])
    await expect(project().catchUp()).rejects.toMatchObject(missing)
    await project(tally.projection(2)).catchUp()
    expect(await tally.read()).toHaveLength(count + 3)
  })

  test('goes on if a restored log has all of its events', async () => {
    await restore(2)
    await project().catchUp()
    expect([await tally.read(), errors]).toEqual([['1 old', '2 old'], []])
  })
})

test('a projection stops if a restored log has only an earlier topic of that name', async () => {
  await using lost = await EventLog.open(new MemoryLevel())
  await using restored = await EventLog.open(new MemoryLevel())
  await lost.append('orders', ['a', 'b'])
  await lost.trim('orders', { before: 2 })
  const backup: Uint8Array[] = []
  await lost.exportTo((chunk) => void backup.push(Buffer.from(chunk)))
  await restored.importFrom(Readable.from(backup))
  await lost.deleteTopic('orders')
  await lost.append('orders', 'c')
  const options = levelTally(new MemoryLevel()).projection(1)
  await new Projection(lost, 'orders', options).catchUp()
  await expect(new Projection(restored, 'orders', options).catchUp()).rejects.toMatchObject(missing)
})

test('a projection stops if its log gets another history between two batches', async () => {
  const level = steadyLevel()
  await using lost = await EventLog.open(level)
  await lost.append('orders', 'kept')
  await using restored = await EventLog.open(await copyOf(level))
  await lost.append('orders', Array<string>(5000).fill('undone'))
  await restored.append('orders', Array<string>(5000).fill('new'))
  // As for a client whose server restarts on a restored directory.
  let current = lost
  const log = new Proxy(lost, {
    get: (_, name: keyof EventLog) => {
      const value = current[name]
      return typeof value === 'function' ? value.bind(current) : value
    },
  })
  let batches = 0
  const projection = new Projection(log, 'orders', {
    ...levelTally(new MemoryLevel()).projection(1),
    apply: (events) => {
      if (events.at(-1)!.text() === 'kept') return
      batches++
      current = restored
    },
  })
  await expect(projection.catchUp()).rejects.toMatchObject(missing)
  expect(batches).toBe(1)
})

describe('a projection of a topic for each order', () => {
  const topics = { prefix: 'order-' }

  /** Applies two events, and opens a copy from before the second one, which then gets a new event. */
  async function branched(options: ProjectionOptions<unknown>): Promise<EventLog> {
    const level = steadyLevel()
    await using lost = await EventLog.open(level)
    await lost.append('order-1', 'kept')
    const copy = await copyOf(level)
    const { lastId } = await lost.append('order-2', 'undone')
    const restored = await EventLog.open(copy, { clock: manualClock(lastId + 1n) })
    await new Projection(lost, topics, options).catchUp()
    await restored.append('order-3', 'new')
    return restored
  }

  test('stops in a copy that lacks the topic of its last event', async () => {
    const options = levelTally(new MemoryLevel()).projection(1)
    await using restored = await branched(options)
    await expect(new Projection(restored, topics, options).catchUp()).rejects.toMatchObject(missing)
    await expect(new Projection(restored, topics, options).lag()).rejects.toMatchObject(missing)
  })

  test('also stops there if an earlier version has stored its state', async () => {
    const options = levelTally(new MemoryLevel()).projection(1)
    await using restored = await branched(options)
    await options.store.update((state) => {
      return { version: 1, steps: [], state: state!.replace(/,"point":"[^"]+"/, '') }
    })
    expect(await options.store.readState()).not.toContain('point')
    await expect(new Projection(restored, topics, options).catchUp()).rejects.toMatchObject(missing)
  })

  test.each([
    ['this version', () => true],
    ['an earlier version', withoutHistory],
  ])('goes on in a copy by %s that lacks only what it has not applied', async (_, keeps) => {
    const tally = levelTally(new MemoryLevel())
    const level = steadyLevel()
    await using lost = await EventLog.open(level)
    await lost.append('order-1', 'kept')
    await using restored = await EventLog.open(await copyOf(level, keeps))
    await lost.append('mails', 'undone')
    await lost.cursor('mails', 'mailer').seek('end')
    await new Projection(lost, topics, tally.projection(1)).catchUp()
    await restored.append('order-2', 'new')
    await new Projection(restored, topics, tally.projection(1)).catchUp()
    expect(await tally.read()).toEqual(['1 kept', '1 new'])
  })
})

test('a projection tells two copies without histories apart, although their sequences fit', async () => {
  const [level, clock] = [steadyLevel(), manualClock()]
  await using blue = await EventLog.open(level, { clock })
  await blue.append('orders', 'common')
  const copy = await copyOf(level)
  await using green = await EventLog.open(copy, { clock })
  for (const log of [green, blue, green]) {
    clock.advance(1000)
    await log.append('orders', 'own')
  }
  const tally = levelTally(new MemoryLevel())
  const catchUp = async (of: typeof level) => {
    await using log = await EventLog.open(await copyOf(of, withoutHistory), { clock })
    await new Projection(log, 'orders', tally.projection(1)).catchUp()
  }
  await catchUp(level)
  await expect(catchUp(copy)).rejects.toMatchObject(missing)
})
