import { expect, onTestFinished, test } from 'vitest'
import { inMemory } from '../../../tests-support/logs.js'
import {
  day,
  fail,
  minute,
  setUp,
  warningsWith,
  withFinally,
} from '../../../tests-support/set-up.js'
import type { Run } from '../../index.js'

type Act = (name: string, item: string) => Promise<unknown>
type Program = (act: Act, run: Run, isFixed: boolean) => Promise<unknown>

/** The first charge of 'a' fails. Returns how the retries end, and their effects. */
async function retried(program: Program, forces = [false]): Promise<[string, string[]]> {
  let effects: string[] | undefined
  const { flows, worker } = await (
    await setUp(inMemory)
  ).deploy({
    job: (run) =>
      program(
        async (name, item) => {
          const work = (): unknown =>
            effects?.push(`${name} ${item}`) ??
            (name.startsWith('charge') && item === 'a' && fail('Declined'))
          return run.step(name, work, { maxAttempts: 1 })
        },
        run,
        effects !== undefined,
      ),
  })
  await expect(flows.run('job', 'r')).rejects.toThrow('Declined')
  effects = []
  for (const force of forces) await flows.retry('r', { force }).then(() => worker.idle())
  return [
    await flows.result('r').then(
      () => 'completed',
      (error: Error) => error.name,
    ),
    effects,
  ]
}

/** Goes through the batches one after another, and fails at the end if an item has failed. */
async function each(batches: string[], work: (item: string) => Promise<unknown>): Promise<void> {
  const errors: unknown[] = []
  for (const batch of batches)
    await Promise.all(
      batch.split('').map((item) => work(item).catch((error) => errors.push(error))),
    )
  if (errors.length > 0) throw new AggregateError(errors, 'Declined')
}

/** Charges all items at once, goes on with those that have paid, and then throws the first error. */
function afterCharges(goOn: (act: Act, paid: string[]) => Promise<unknown>): Program {
  return async (act) => {
    const items = ['a', 'b', 'c']
    const charges = items.map((item) => act('charge', item))
    const results = await Promise.allSettled(charges)
    const paid = items.filter((_item, at) => results[at]!.status === 'fulfilled')
    await goOn(act, paid)
    await Promise.all(charges)
  }
}

test.each<[string, Program, string[]]>([
  [
    'a loop with one step',
    (act) => each(['a', 'b', 'c'], (item) => act('charge', item)),
    ['charge a'],
  ],
  [
    'parallel branches',
    (act) => each(['abc'], (item) => act('charge', item).then(() => act('ship', item))),
    ['charge a', 'ship a'],
  ],
  [
    'a loop with own names',
    (act) =>
      each(['a', 'b'], (item) => act(`charge-${item}`, item).then(() => act(`ship-${item}`, item))),
    ['charge-a a', 'ship-a a'],
  ],
  [
    'a loop with own names that pauses after each item',
    (act, run) =>
      each(['a', 'b'], (item) =>
        withFinally(
          act(`charge-${item}`, item).then(() => act(`ship-${item}`, item)),
          () => run.sleep('pause', 0),
        ),
      ),
    ['charge-a a', 'ship-a a'],
  ],
  [
    'a loop with own names over the successes of allSettled',
    afterCharges((act, paid) => each(paid, (item) => act(`ship-${item}`, item))),
    ['charge a', 'ship-a a'],
  ],
])('a retry completes %s', async (_title, program, effects) => {
  expect(await retried(program)).toEqual(['completed', effects])
})

test.each<[string, Program, string[]]>([
  [
    'batches with one step',
    (act) => each(['ab', 'cd'], (item) => act('charge', item)),
    ['charge a'],
  ],
  [
    'a loop with a finally',
    async (act) => {
      for (const item of 'bac') {
        try {
          await act('charge', item)
        } finally {
          await act('unlock', item)
        }
      }
    },
    ['charge a', 'charge c', 'unlock c'],
  ],
  [
    'batches with a report after each',
    async (act) => {
      for (const batch of ['ab', 'cd']) {
        const charges = batch.split('').map((item) => act('charge', item))
        await Promise.allSettled(charges)
        await act('report', batch)
        await Promise.all(charges)
      }
    },
    ['charge a', 'charge c', 'charge d', 'report cd'],
  ],
])('a retry of %s is in doubt, and completes with force', async (_title, program, effects) => {
  expect((await retried(program, [false, false]))[0]).toBe('Stopped')
  expect(await retried(program, [false, true])).toEqual(['completed', effects])
})

const withFix =
  (fix: 'fallback' | 'added step'): Program =>
  async (act, run, isFixed) => {
    if (isFixed && fix === 'added step') JSON.parse(await run.step('settings', () => '{}'))
    await each(['a', 'b', 'c'], async (item) => {
      const charge = act('charge', item)
      await (isFixed && fix === 'fallback' ? charge.catch(String) : charge)
      await act('ship', item)
    })
  }

test.each<[string, Program]>([
  ['a loop whose fix catches the error', withFix('fallback')],
  ['a loop whose fix needs the result of an added step', withFix('added step')],
  [
    'a loop with two steps',
    (act) => each(['a', 'b', 'c'], (item) => act('charge', item).then(() => act('ship', item))),
  ],
  [
    'a loop that repeats only its second name',
    (act) =>
      each(['a', 'b'], (item) =>
        act(`charge-${item}`, item)
          .then(() => act('ship', item))
          .then(() => act(`mail-${item}`, item)),
      ),
  ],
  [
    'a loop whose retried item would skip its sleep',
    (act, run) =>
      each(['a', 'b'], async (item) => {
        await act(`charge-${item}`, item)
        await run.sleep('notice', 0)
        await act(`ship-${item}`, item)
      }),
  ],
  [
    'nested loops',
    (act) =>
      each(['a', 'b'], async (item) => {
        for (const part of ['', '2']) await act('charge', item + part)
      }),
  ],
  [
    'a function whose catch uses the name of its next step',
    async (act) => {
      try {
        await act('charge', 'a')
      } catch (error) {
        await act('mail', 'sorry')
        throw error
      }
      await act('mail', 'thanks')
    },
  ],
  [
    'a loop over the successes of allSettled',
    afterCharges((act, paid) => each(paid, (item) => act('ship', item))),
  ],
  [
    'such a loop with one repeated name of two',
    afterCharges((act, paid) =>
      each(paid, (item) => act('ship', item).then(() => act(`mail-${item}`, item))),
    ),
  ],
  [
    'such a loop that needs the result of its other step',
    afterCharges(async (act, paid) => {
      for (const item of paid) {
        await act('ship', item)
        if ((await act(`mail-${item}`, item)) === undefined) fail('No receipt')
      }
    }),
  ],
  [
    'such a loop that had only one success',
    afterCharges((act, paid) =>
      each(paid.slice(0, -1), (item) => act('ship', item).then(() => act(`mail-${item}`, item))),
    ),
  ],
  [
    'parallel steps for the successes of allSettled',
    afterCharges((act, paid) => Promise.all(paid.map((item) => act('ship', item)))),
  ],
])('a retry stops %s before an outcome goes to another call', async (_title, program) => {
  expect(await retried(program)).toEqual(['Stopped', [expect.stringMatching(/^charge.* a$/u)]])
})

test.each([
  ['continues a cancelled child', false, 1],
  ['starts a child anew after its clean-up', true, 2],
])("a parent's retry %s", async (_title, cleansUp, payments) => {
  const keys: string[] = []
  let isBroken = true
  async function salary(run: Run): Promise<void> {
    await run.step('pay', ({ key }) => keys.push(key))
    try {
      await run.sleep('booked', day)
    } catch (error) {
      if (cleansUp) await run.sleep('slowly', minute).then(() => run.step('refund', () => 1))
      throw error
    }
  }
  const { flows, pass } = await (
    await setUp(inMemory)
  ).deploy({
    salary,
    team: (run) => run.child('lotte', salary),
    payroll: (run) =>
      Promise.all([
        run.child('team', 'team'),
        run.sleep('check', minute).then(() => isBroken && fail('broken')),
      ]),
  })
  await flows.start('payroll', 'r')
  await pass(minute)
  isBroken = false
  await flows.retry('r')
  await pass(minute)
  await pass(day)
  expect([(await flows.describe('r')).state, keys.length, new Set(keys).size]).toEqual([
    'completed',
    payments,
    payments,
  ])
})

test("a parent's retry continues a child that has only returned after its cancellation", async () => {
  let isBroken = true
  const { flows, pass } = await (
    await setUp(inMemory)
  ).deploy({
    part: (run) => Promise.allSettled([run.sleep('rest', day)]),
    whole: (run) =>
      Promise.all([
        run.child('part', 'part'),
        run.sleep('check', minute).then(() => isBroken && fail('broken')),
      ]),
  })
  await flows.start('whole', 'r')
  await pass(minute)
  isBroken = false
  await flows.retry('r')
  await pass(day)
  expect(await flows.result('r')).toMatchObject([[{ status: 'fulfilled' }], false])
})

test('a stop lists the outcomes in doubt, and the force of a parent reaches its child', async () => {
  const effects: string[] = []
  let isClosed = true
  const { deploy } = await setUp(inMemory)
  const { flows } = await deploy({
    company: (run) => run.child('may', 'payroll'),
    payroll: (run) =>
      each(['a', 'b', 'c'], async (id) => {
        const pay = (): unknown => (id === 'a' && isClosed ? fail('Closed') : effects.push(id))
        await run.step(`pay-${id}`, pay, { maxAttempts: 1 })
        await run.step('pause', () => undefined)
      }),
  })
  await expect(flows.run('company', 'r')).rejects.toThrow('Declined')
  isClosed = false
  await flows.retry('r')
  await expect(flows.result('r')).rejects.toThrow(
    "used again: 'pay-b', 'pause', 'pay-c', 'pause~2'.",
  )
  await flows.retry('r', { force: true })
  await flows.result('r')
  expect(effects).toEqual(['b', 'c', 'a'])
})

const mailInCatch =
  (wrap: (call: () => Promise<unknown>) => Promise<unknown>): Program =>
  async (act) => {
    const wrapped: Act = (name, item) => wrap(() => act(name, item))
    try {
      await wrapped('charge', 'a')
    } catch (error) {
      await wrapped('mail', 'sorry')
      throw error
    }
    await wrapped('mail', 'thanks')
  }

test('neither a wrapper nor a short stack hides that another call uses a name', async () => {
  const { stackTraceLimit } = Error
  onTestFinished(() => void Object.assign(Error, { stackTraceLimit }))
  Error.stackTraceLimit = 0
  const afterHook = mailInCatch(async (call) => {
    await Promise.resolve()
    return call()
  })
  expect(await retried(afterHook)).toEqual(['Stopped', ['charge a']])
  expect(Error.stackTraceLimit).toBe(0)
})

test('a worker warns only if a queue hides the caller of a name that a retry uses again', async () => {
  const warnings = warningsWith('GOETHE_RETRY_UNCHECKED')
  await retried((act) => each(['a', 'b'], (item) => act(`charge-${item}`, item)))
  expect(warnings).toEqual([])
  await retried(
    mailInCatch(
      (call) => new Promise((resolve) => void Promise.resolve().then(() => resolve(call()))),
    ),
  )
  expect(warnings).toEqual([expect.stringContaining("'mail'")])
})

test.each<[string, number, (work: Promise<unknown>, act: Act) => Promise<unknown>]>([
  [
    'a catch that shares a name',
    1,
    (work, act) =>
      work.then(
        () => act('mail', 'thanks'),
        () => act('mail', 'sorry').then(() => work),
      ),
  ],
  ['a finally', 1, (work, act) => withFinally(work, () => act('unlock', 'a'))],
  [
    'a catch with its own name',
    0,
    (work, act) => work.catch(() => act('mail', 'sorry').then(() => work)),
  ],
])('after a bug between steps, a retry completes %s with %i warnings', async (_, count, guard) => {
  const warnings = warningsWith('GOETHE_RETRY_UNCHECKED')
  const program: Program = (act, _run, isFixed) =>
    guard(
      act('pack', 'a').then(() => (isFixed ? act('ship', 'a') : fail('Declined'))),
      act,
    )
  expect(await retried(program)).toEqual(['completed', ['ship a']])
  expect(warnings).toHaveLength(count)
})
