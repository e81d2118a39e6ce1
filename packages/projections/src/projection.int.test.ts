import { setImmediate } from 'node:timers/promises'
import { ArgumentError, type EventLogApi, type EventOf } from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { logs } from '../../emmett/tests-support/logs.js'
import { levelTally } from '../tests-support/level-tally.js'
import { type Tally, entryOf } from '../tests-support/tally.js'
import {
  type LevelTransaction,
  Projection,
  type ProjectionFailure,
  type ProjectionOptions,
  levelStore,
} from './index.js'

let log: EventLogApi
let tally: Tally

/** A projection that writes the tally. */
function project(
  topics: ConstructorParameters<typeof Projection>[1] = 'orders',
  options: Partial<ProjectionOptions<LevelTransaction>> = {},
): Projection<LevelTransaction> {
  return new Projection(log, topics, { ...tally.projection(1), ...options })
}

async function openOn(kind: string): Promise<() => Promise<void>> {
  const opened = await logs[kind]!()
  log = opened.log
  tally = levelTally(new MemoryLevel())
  return async () => {
    await opened[Symbol.asyncDispose]()
    await tally[Symbol.asyncDispose]()
  }
}

describe.each(Object.keys(logs))('a projection of %s', (kind) => {
  beforeEach(() => openOn(kind))

  test('applies the stored events, and continues after a restart', async () => {
    await log.append('orders', ['Faust', 'Egmont'])
    await project().catchUp()
    expect(await tally.read()).toEqual(['1 Faust', '2 Egmont'])
    await log.append('orders', 'Götz')
    await project().catchUp()
    expect(await tally.read()).toEqual(['1 Faust', '2 Egmont', '3 Götz'])
  })

  test('catches up to one receipt', async () => {
    const upTo = await log.append('orders', ['Faust', 'Egmont'])
    const ofOtherTopic = await log.append('mails', 'x')
    await log.append('orders', 'Götz')
    for (const receipt of [upTo, upTo, ofOtherTopic]) {
      await project().catchUp({ upTo: receipt })
      expect(await tally.read()).toEqual(['1 Faust', '2 Egmont'])
    }
    await project('orders', tally.projection(2)).catchUp({ upTo })
    expect(await tally.read()).toHaveLength(3)
    await expect(project().catchUp({ upTo: 5n as never })).rejects.toThrow(ArgumentError)
  })

  test('applies an event once, also if a consumer gave it up', async () => {
    await log.append('orders', 'Faust')
    const options = { maxAttempts: 1, deadLetter: 'failed' }
    for await (const delivery of log.consumer('orders', 'mailer', options)) {
      await delivery.nack()
      break
    }
    expect((await log.describe('failed')).count).toBe(1)
    const projection = project('*')
    await projection.catchUp()
    expect(await tally.read()).toEqual(['1 Faust'])
    expect([await projection.lag(), await projection.lagMs()]).toEqual([0, 0])
  })

  test('applies new events as they come, until it is closed', async () => {
    const applied = signals()
    const { apply } = tally.projection(1)
    const projection = project('orders', {
      async apply(events, transaction) {
        await apply(events, transaction)
        for (const event of events) applied.give(event.text())
      },
    })
    await log.append('orders', 'Faust')
    const running = projection.run()
    await applied.of('Faust')
    await log.append('orders', 'Egmont')
    await applied.of('Egmont')
    await projection.close()
    await running
    expect(await tally.read()).toEqual(['1 Faust', '2 Egmont'])
    await expect(projection.catchUp()).rejects.toMatchObject({ code: 'GOETHE_CLOSED' })
  })

  test('follows several topics, and only the events that match', async () => {
    const placed = { type: 'Placed', payload: 'Faust' }
    await log.append('order-1', [placed, { type: 'Paid' }])
    await log.append('order-2', placed)
    await log.append('offer-1', placed)
    const match = { types: ['Placed'] }
    const projection = project({ prefix: 'order-' }, { match })
    expect(await projection.lag()).toBe(2)
    await projection.catchUp()
    expect(await tally.read()).toEqual(['1 Faust', '1 Faust'])
    expect(await projection.lag()).toBe(0)
  })

  test('tells how many events it has not applied', async () => {
    expect(await project().lag()).toBe(0)
    await log.append('orders', ['Faust', 'Egmont'])
    expect(await project().lag()).toBe(2)
    await project('orders', { hold: false }).catchUp()
    expect(await project().lag()).toBe(0)
    await log.append('orders', ['Götz', 'Clavigo', 'Stella'])
    expect(await project().lag()).toBe(3)
    await log.trim('orders', { before: 5 })
    expect(await project().lag()).toBe(1)
  })
})

describe('a projection', () => {
  beforeEach(() => openOn('an embedded log'))

  test('tells how long the oldest event waits', async () => {
    const clock = manualClock(new Date(Date.now() + 60_000))
    expect(await project('*', { clock }).lagMs()).toBe(0)
    const { firstId } = await log.append('orders', ['Faust', 'Egmont'])
    const expected = Number((clock.now() - firstId) / 1_000_000n)
    expect(await project('*', { clock }).lagMs()).toBe(expected)
  })

  test('ends when its signal fires, and when the log is closed', async () => {
    const stop = new AbortController()
    const stopped = project().run({ signal: stop.signal })
    const running = project().run()
    stop.abort(new Error('enough'))
    await expect(stopped).rejects.toMatchObject({
      code: 'GOETHE_ABORTED',
      cause: { message: 'enough' },
    })
    await log.close()
    await expect(running).rejects.toMatchObject({ code: 'GOETHE_CLOSED' })
  })

  test('leaves a transaction in progress to its end when it is closed', async () => {
    await log.append('orders', 'Faust')
    const applied = signals()
    const { apply } = tally.projection(1)
    const projection = project('orders', {
      async apply(events, transaction) {
        applied.give('begun')
        await applied.of('closing')
        await apply(events, transaction)
      },
    })
    const running = projection.run()
    await applied.of('begun')
    const closed = projection.close()
    applied.give('closing')
    await Promise.all([closed, running])
    expect(await tally.read()).toEqual(['1 Faust'])
  })

  test('applies each event in one of several instances', async () => {
    const { apply } = tally.projection(1)
    const slow: Partial<ProjectionOptions<LevelTransaction>> = {
      async apply(events, transaction) {
        for (let turn = 0; turn < events.length * 3; turn++) await setImmediate()
        await apply(events, transaction)
      },
    }
    const instances = [project('orders', slow), project('orders', slow), project()]
    const running = instances.map((projection) => projection.run())
    for (let count = 0; count < 30; count++) await log.append('orders', 'Faust')
    await project().catchUp()
    await Promise.all(instances.map((projection) => projection.close()))
    await Promise.all(running)
    const expected = (await log.read('orders').toArray()).map(entryOf)
    expect(await tally.read()).toEqual(expected)
  })

  test('continues where its store is after a backup of that was restored', async () => {
    const database = new MemoryLevel()
    const applied: string[] = []
    const moments = signals()
    const projection = new Projection(log, 'orders', {
      store: levelStore(database, 'restored'),
      apply(events) {
        applied.push(...events.map((event) => event.text()))
        moments.give(`${applied.length} applied`)
      },
      retryDelayMs: 0,
      onError: (error) => {
        expect(error).toMatchObject({ code: 'GOETHE_FENCED' })
      },
    })
    await log.append('orders', 'Faust')
    const running = projection.run()
    await moments.of('1 applied')
    await projection.catchUp()
    await database.clear()
    await log.append('orders', 'Egmont')
    await moments.of('3 applied')
    await projection.close()
    await running
    expect(applied).toEqual(['Faust', 'Faust', 'Egmont'])
  })

  test('can name the type of its events', async () => {
    type ItemSold = { type: 'ItemSold'; data: { cents: number } }
    const totals = levelStore(new MemoryLevel(), 'totals')
    await log.append('orders', { type: 'ItemSold', data: { cents: 1200 } })
    const projection = new Projection(log, 'orders', {
      store: totals,
      apply(events: EventOf<ItemSold>[], transaction) {
        for (const { type, data } of events) transaction.put(type, data.cents)
      },
    })
    await projection.catchUp()
    expect(await totals.get('ItemSold')).toBe(1200)
  })

  test('refuses wrong options', () => {
    const wrong = (options: object): (() => unknown) => {
      return () => project('orders', options as object)
    }
    expect(wrong({ versoin: 2 })).toThrow("Unknown option 'versoin'")
    expect(wrong({ version: 0 })).toThrow("'version' must be a whole number of at least 1; got 0")
    expect(wrong({ apply: undefined })).toThrow("'apply' must be a function; got undefined")
    expect(wrong({ store: new MemoryLevel() })).toThrow("'store' must be a projection store")
    expect(wrong({ match: { types: 'Paid' } })).toThrow(ArgumentError)
    expect(() => project('a:b')).toThrow(ArgumentError)
  })
})

describe('after an error', () => {
  let clock: ManualClock
  let failures: ProjectionFailure[]
  const faulty = new Set<string>()

  beforeEach(async () => {
    clock = manualClock()
    failures = []
    faulty.clear()
    return openOn('an embedded log')
  })

  /** A projection that cannot apply faulty events, and whose delays end at once. */
  function projectFaulty(options: Partial<ProjectionOptions<LevelTransaction>> = {}) {
    const { apply } = tally.projection(1)
    return project('orders', {
      clock,
      async apply(events, transaction) {
        await apply(events, transaction)
        const found = events.find((event) => faulty.has(event.text()))
        if (found !== undefined) throw new Error(`${found.text()} is faulty`)
      },
      onError(_error, failure) {
        failures.push(failure)
        queueMicrotask(() => clock.advance(failure.delayMs))
      },
      ...options,
    })
  }

  test('it tries again after delays that grow up to a maximum', async () => {
    await log.append('orders', 'Faust')
    faulty.add('Faust')
    const repaired = signals()
    const projection = projectFaulty({
      retryDelayMsMax: 1000,
      onError(error, failure) {
        expect(error).toMatchObject({ message: 'Faust is faulty' })
        failures.push(failure)
        if (failures.length === 8) {
          faulty.clear()
          repaired.give('all')
        }
        queueMicrotask(() => clock.advance(failure.delayMs))
      },
    })
    const running = projection.run()
    await repaired.of('all')
    await expect.poll(() => tally.read()).toEqual(['1 Faust'])
    await projection.close()
    await running
    const maxima = [100, 200, 400, 800, 1000, 1000, 1000, 1000]
    expect(failures.map(({ attempts }) => attempts)).toEqual([1, 2, 3, 4, 5, 6, 7, 8])
    for (const [index, { delayMs }] of failures.entries()) {
      expect(delayMs).toBeGreaterThanOrEqual(maxima[index]! / 2)
      expect(delayMs).toBeLessThanOrEqual(maxima[index]!)
    }
  })

  test('it applies the events before a faulty one, and names that one', async () => {
    await log.append('orders', ['Faust', 'Egmont', 'Götz', 'Clavigo'])
    faulty.add('Götz')
    const projection = projectFaulty({
      onError(_error, failure) {
        failures.push(failure)
        if (failures.length === 3) void projection.close()
        queueMicrotask(() => clock.advance(failure.delayMs))
      },
    })
    await projection.run()
    expect(await tally.read()).toEqual(['1 Faust', '2 Egmont'])
    expect(failures.map(({ event }) => event?.text())).toEqual([undefined, 'Götz', 'Götz'])
  })

  test('it prints the error unless there is an `onError`', async () => {
    await log.append('orders', 'Faust')
    faulty.add('Faust')
    const projection = projectFaulty({ onError: undefined })
    const print = vi.spyOn(console, 'error').mockImplementation(() => void projection.close())
    await projection.run()
    expect(print).toHaveBeenCalledExactlyOnceWith(
      expect.stringMatching(/^Projection 'tally' failed, and tries again in \d+ ms:$/),
      expect.objectContaining({ message: 'Faust is faulty' }),
    )
    print.mockRestore()
  })

  test('it ends if `onError` throws', async () => {
    await log.append('orders', 'Faust')
    faulty.add('Faust')
    const onError = (error: unknown): void => {
      throw error
    }
    await expect(projectFaulty({ onError }).run()).rejects.toThrow('Faust is faulty')
  })

  test('`catchUp` rejects, and a later one succeeds', async () => {
    await log.append('orders', ['Faust', 'Egmont'])
    faulty.add('Egmont')
    await expect(projectFaulty().catchUp()).rejects.toThrow('Egmont is faulty')
    expect(await tally.read()).toEqual([])
    faulty.clear()
    await projectFaulty().catchUp()
    expect(await tally.read()).toEqual(['1 Faust', '2 Egmont'])
  })
})

/** Named moments that one part of a test waits for, and another one gives. */
function signals(): { give(name: string): void; of(name: string): Promise<void> } {
  const moments = new Map<string, PromiseWithResolvers>()
  const moment = (name: string): PromiseWithResolvers => {
    const existing = moments.get(name)
    if (existing !== undefined) return existing
    let resolve!: () => void
    const created = { promise: new Promise<void>((done) => (resolve = done)), resolve }
    moments.set(name, created)
    return created
  }
  return {
    give: (name) => {
      moment(name).resolve()
    },
    of: (name) => moment(name).promise,
  }
}

interface PromiseWithResolvers {
  readonly promise: Promise<void>
  readonly resolve: () => void
}
