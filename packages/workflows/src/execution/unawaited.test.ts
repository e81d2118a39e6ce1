import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import {
  awaitPayment,
  fail,
  minute,
  paid,
  setUp,
  warningsWith,
} from '../../tests-support/set-up.js'
import type { Run, Workflow } from '../index.js'

const mail = (run: Run): Promise<void> => run.step('mail', () => fail('Down'), { maxAttempts: 1 })
const helper = async (run: Run): Promise<void> => await mail(run)
const rest = (run: Run): Promise<void> => run.sleep('rest', minute)
const thenRest =
  (branch: (run: Run) => unknown): Workflow =>
  (run) => {
    branch(run)
    return rest(run)
  }
const ship = async (run: Run, item: number): Promise<void> => {
  for (const task of ['pick', 'pack', 'label', 'send']) await run.step(`${task}-${item}`, () => 1)
}
const thenReport =
  (branch: (run: Run) => unknown): Workflow =>
  async (run) => {
    branch(run)
    await run.step('count', () => 1)
    await run.step('report', () => 1)
  }
const bookUntil =
  (order: number): Workflow =>
  async (run) => {
    const end = run.waitFor('end', { tags: [`order:${order}`] }).then(() => false)
    while (await Promise.race([awaitPayment(run, 1), end])) await run.step('book', () => 1)
  }

test.each<[string, string[], Workflow]>([
  ['a step that fails unseen', ["'mail' had failed"], thenRest(mail)],
  ['a helper that fails unseen', ["'mail' had failed"], thenRest(helper)],
  ['a loop that skips an earlier event', ['has skipped'], bookUntil(3)],
  ['a loop that skips a later event', [], bookUntil(2)],
  ['a branch with a catch', [], thenRest((run) => helper(run).catch(() => undefined))],
  [
    'a race against finished work',
    [],
    async (run) => {
      const work = run.step('work', () => 1)
      await rest(run)
      await Promise.race([work, mail(run)])
    },
  ],
  [
    'forEach before other steps',
    ['the rest of that branch'],
    thenReport((run) => [1, 2].forEach((item) => void ship(run, item))),
  ],
  [
    'the unfinished loser of a race',
    [],
    (run) => Promise.race([ship(run, 1), run.step('a', () => 1)]),
  ],
  [
    'an unfinished branch with a catch',
    [],
    thenReport((run) => ship(run, 1).catch(() => undefined)),
  ],
  [
    'a loop in the background',
    [],
    thenReport(async (run) => {
      for (;;) await run.step('beat', () => 1)
    }),
  ],
  ['allSettled', [], (run) => Promise.allSettled([helper(run), mail(run)])],
  [
    'the loser of a race',
    [],
    thenRest((run) =>
      Promise.race([run.step('a', () => 1), run.step('b', () => 2).then(() => helper(run))]),
    ),
  ],
  [
    'a helper that is awaited late',
    [],
    async (run) => {
      const sent = helper(run)
      await rest(run)
      try {
        return await sent
      } catch {
        return 'unsent'
      }
    },
  ],
])('%s gives the warnings %j', async (_, expected, welcome) => {
  const warnings = warningsWith('GOETHE_NOT_AWAITED')
  const { log, deploy } = await setUp(inMemory)
  const { flows, pass } = await deploy({ welcome })
  await log.append('payments', [paid(1, 10), paid(2), paid(1, 20), paid(3)])
  await flows.start('welcome', 'r')
  await pass(minute)
  await flows.result('r')
  expect(warnings).toEqual(expected.map((text) => expect.stringContaining(text)))
})

/** Runs the tasks with this concurrency, as a limiter does. */
function limited(concurrency: number, tasks: (() => Promise<unknown>)[]): Promise<unknown>[] {
  const queue: (() => void)[] = []
  const next = (): void => queue.shift()?.()
  const results = tasks.map(
    (task) =>
      new Promise((resolve) =>
        queue.push(() => {
          const result = task()
          resolve(result)
          result.then(next, next)
        }),
      ),
  )
  for (let count = 0; count < concurrency; count++) next()
  return results
}
const queued = (run: Run, concurrency: number, work: () => unknown): Promise<unknown>[] =>
  limited(
    concurrency,
    ['a', 'b', 'c', 'd'].map((name) => () => run.step(name, work, { maxAttempts: 1 })),
  )
const down = (): never => fail('Down')

test.each<[string, Workflow]>([
  ['a caught Promise.all', (run) => Promise.all(queued(run, 2, down)).catch(() => 'failed')],
  ['Promise.any', (run) => Promise.any(queued(run, 2, () => 1))],
  ['Promise.race', (run) => Promise.race(queued(run, 1, () => 1))],
])('%s may leave the next task of a limiter unexecuted', async (_, welcome) => {
  warningsWith('GOETHE_NOT_AWAITED')
  const { flows } = await (await setUp(inMemory)).deploy({ welcome })
  await flows.run('welcome', 'r')
  expect(await flows.describe('r')).toMatchObject({ state: 'completed' })
})

test.each<[string, Workflow]>([
  [
    'a step behind one that is awaited',
    async (run) => {
      const list = run.step('list', () => 1)
      void list.then(() => mail(run))
      await list
    },
  ],
  [
    'branches that await the same step as the function',
    async (run) => {
      const list = run.step('list', () => 1)
      void (async () => (await list, mail(run)))()
      await list
    },
  ],
  [
    'the tasks of a limiter',
    (run) => run.step('list', () => 1).then(() => void queued(run, 2, down)),
  ],
  [
    'a step beside a limiter',
    (run) => Promise.all(queued(run, 1, down)).catch(() => void mail(run)),
  ],
  ['a step', (run) => void mail(run)],
  ['the steps of forEach', (run) => [1, 2].forEach((item) => void ship(run, item))],
  [
    'a step after Promise.all',
    (run) =>
      Promise.all([run.step('a', () => 1), run.step('b', () => 2)]).then(() => void mail(run)),
  ],
])('a return that would leave %s unexecuted stops the run', async (_, welcome) => {
  const { flows } = await (await setUp(inMemory)).deploy({ welcome })
  await expect(flows.run('welcome', 'r')).rejects.toThrow('which therefore never ran')
})
