import { decide } from '@goethe/core'
import { withTracing } from '@goethe/extensions/opentelemetry'
import { withSchemas } from '@goethe/extensions/schemas'
import { expect, expectTypeOf, onTestFinished, test } from 'vitest'
import { z } from 'zod'
import { memoryLog } from '../../client/tests-support/test-server.js'
import { type Run, type UndoInput, workflows } from './index.js'

async function shop() {
  const log = withSchemas(
    await memoryLog(),
    {
      Paid: z.object({ cents: z.number(), at: z.coerce.date() }),
      Held: { schema: z.object({ seat: z.string() }), tags: ({ seat }) => [`seat:${seat}`] },
      // The journal has a type of this name too.
      Started: z.object({ engine: z.string() }),
    },
    { exact: false },
  )
  onTestFinished(() => log.close())
  return log
}

type ShopRun = Run<Awaited<ReturnType<typeof shop>>>

const double = (run: Run, value: number): Promise<number> => run.step('double', () => 2 * value)

test('names, inputs and results are typed', async () => {
  await using log = await memoryLog()
  const flows = workflows(log, {
    double,
    greet: {
      version: 2,
      run: async (run, { name }: { name: string }) => name + (await run.child('d', double, 2)),
    },
    plain: () => true,
  })
  await using _worker = await flows.work({
    on: { numbers: ({ sequence }) => ['double', 'n', sequence] },
  })
  const greeting = await flows.run('greet', 'g', { name: 'Lotte' })
  expectTypeOf(greeting).toEqualTypeOf<string>()
  expect(greeting).toBe('Lotte4')
  await flows.start('plain', 'p')
  expectTypeOf(await flows.result('p', { workflow: 'plain' })).toEqualTypeOf<boolean>()
  expectTypeOf(await flows.result('p')).toEqualTypeOf<string | number | boolean>()
  await expect(flows.result('p', { workflow: 'double' })).rejects.toThrow(
    "belongs to the workflow 'plain'",
  )
  // @ts-expect-error There is no such workflow.
  await expect(flows.start('gret', 'x')).rejects.toThrow('must be one of double, greet, plain')
  // @ts-expect-error The input is missing.
  flows.starting('double', 'x')
  // @ts-expect-error The input has another type.
  flows.starting('greet', 'x', { name: 4 })
  // @ts-expect-error Only a log in PostgreSQL has transactions.
  await expect(flows.startWithin({}, 'plain', 'x')).rejects.toThrow('needs a log in PostgreSQL')
})

test('on a log with schemas, the events of a run are checked and typed, and the journal needs no schema', async () => {
  const log = await shop()
  async function book(run: ShopRun, seat: string): Promise<string> {
    const [held] = await run.decide(
      'hold',
      'seats',
      {
        match: { types: ['Held'] },
        initial: (): string[] => [],
        evolve: (seats, { data }) => [...seats, data.seat],
      },
      (seats) => (seats.includes(seat) ? [] : { type: 'Held', data: { seat } }),
    )
    const { data } = await run.waitFor('paid', { types: ['Paid'], tags: ['order:1'] })
    expectTypeOf(data).toEqualTypeOf<{ cents: number; at: Date }>()
    await run.sleep('replay', 0)
    return `${held?.type} in ${data.at.getUTCFullYear()} for ${await run.child('price', double, data.cents)}`
  }
  const flows = workflows(log, { book, double }, { watch: ['payments'] })
  await using _worker = await flows.work()
  const payment = { type: 'Paid', tags: ['order:1'], data: { cents: 4, at: '2026-05-01' } } as const
  await log.append('payments', payment, { schedule: [flows.starting('book', 'r', '12A')] })
  expect(await flows.result('r')).toBe('Held in 2026 for 8')
  expect(await log.read('seats').toArray()).toMatchObject([{ tags: ['seat:12A'] }])
  await decide(log, 'seats', { initial: () => 0, evolve: () => 0 }, () => ({
    events: [],
    schedule: [flows.starting('double', 'd', 1)],
  }))
  expect(await flows.result('d')).toBe(2)
  await flows.sweep({ keepMs: 0 })
})

test('the journal needs no schema behind other wrappers either', async () => {
  const flows = workflows(withTracing(await shop()), { double })
  await using _worker = await flows.work()
  expect(await flows.run('double', 'r', 2)).toBe(4)
})

test('an event that breaks its schema fails its operation', async () => {
  const flows = workflows(
    await shop(),
    {
      // @ts-expect-error The seat is a string.
      append: (run) => run.append('hold', 'seats', { type: 'Held', data: { seat: 12 } }),
      // @ts-expect-error There is no such type.
      wait: (run) => run.waitFor('paid', { types: ['Payed'], tags: ['order:1'] }, { timeoutMs: 0 }),
    },
    { watch: ['payments'] },
  )
  await using _worker = await flows.work()
  await expect(flows.run('append', 'r')).rejects.toThrow(
    "The data of an event 'Held' does not match",
  )
})

test('erase finds a decision by the tags that its schema declares', async () => {
  const log = withSchemas(await memoryLog(), {
    Joined: { schema: z.object({ name: z.string() }), tags: ({ name }) => [`customer:${name}`] },
  })
  onTestFinished(() => log.close())
  const join = (run: Run<typeof log>): Promise<unknown> =>
    run.decide('join', 'users', { initial: () => 0, evolve: () => 0 }, () => ({
      type: 'Joined',
      data: { name: 'lotte' },
    }))
  const flows = workflows(log, { join })
  await using _worker = await flows.work()
  await flows.run('join', 'r')
  expect(await flows.erase('customer:lotte')).toBe(1)
})

test('the compiler checks the input and the result of an undo', async () => {
  const ofStep = (_run: Run, _undone: UndoInput<{ id: string }, number | undefined>): void => {}
  const ofChild = (_run: Run, _undone: UndoInput<undefined, number>): void => {}
  const ofAny = (_run: Run, _undone: UndoInput<'a' | 'b'>): void => {}
  const word = (): string => 'one'
  const anyState = { initial: () => 0, evolve: () => 0 }
  async function order(run: Run) {
    // @ts-expect-error The input has another type.
    await run.step('a', () => 1, { undo: [ofStep, { id: 1 }] })
    // @ts-expect-error The input lacks a field.
    await run.step('b', () => 1, { undo: [ofStep, {}] })
    // @ts-expect-error The input is missing.
    await run.step('c', () => 1, { undo: ofStep })
    // @ts-expect-error The result has another type.
    await run.step('d', () => 'one', { undo: [ofStep, { id: 'a' }] })
    // @ts-expect-error A step may have no result.
    await run.step('e', () => 1, { undo: ofChild })
    // @ts-expect-error The result has another type.
    await run.child('f', word, undefined, { undo: ofChild })
    // @ts-expect-error The input has another type.
    await run.append('g', 'seats', 'held', { undo: [ofAny, 'c'] })
    // @ts-expect-error The result of a decision is its events.
    await run.decide('h', 'seats', { ...anyState, undo: ofChild }, () => [])
    await run.decide('i', 'seats', { ...anyState, undo: [ofAny, 'a'] }, () => [])
    return {
      step: await run.step('j', async ({ attempt }) => attempt, { undo: [ofStep, { id: 'a' }] }),
      named: await run.step<number>('k', () => 1, { undo: [ofStep, { id: 'a' }] }),
      child: await run.child('l', double, 2, { undo: ofChild }),
    }
  }
  expectTypeOf(order).returns.resolves.toEqualTypeOf<{
    step: number
    named: number
    child: number
  }>()
  await using log = await memoryLog()
  const flows = workflows(log, { order, double, word, ofStep, ofChild, ofAny })
  await using _worker = await flows.work()
  expect(await flows.run('order', 'r')).toEqual({ step: 1, named: 1, child: 4 })
})
