import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { day, minute, setUp } from '../../tests-support/set-up.js'
import type { Run } from '../index.js'

const strict = { strict: true }

async function payTwice(run: Run): Promise<number[]> {
  return [await run.step('pay', () => 1), await run.step('pay', () => 2)]
}

test.each<[string, (run: Run) => Promise<unknown>]>([
  ['step', (run) => run.step('pay', () => 1)],
  ['append', (run) => run.append('pay', 'out', { type: 'Paid' })],
  ['decision', (run) => run.decide('pay', 'out', { initial: () => 0, evolve: () => 0 }, () => [])],
  ['child', (run) => run.child('pay', 'part')],
])(
  'a strict run stops before the second %s with one name, and force finishes it',
  async (_, pay) => {
    const { deploy } = await setUp(inMemory)
    const { flows } = await deploy(
      { part: () => 1, job: (run) => pay(run).then(() => pay(run)) },
      strict,
    )
    const finished = async (): Promise<unknown[]> =>
      (await flows.describe('r')).timeline.flatMap(({ type, name }) =>
        type === 'Done' ? name : [],
      )
    await expect(flows.run('job', 'r')).rejects.toThrow(/uses 'pay' twice.*`pay-\$\{id\}`/u)
    expect(await finished()).toEqual(['pay'])
    await flows.retry('r', { force: true })
    await flows.result('r')
    expect(await finished()).toEqual(['pay', 'pay~2'])
  },
)

test('a strict run may repeat its sleeps and waits', async () => {
  const { deploy } = await setUp(inMemory)
  const round = (run: Run): Promise<unknown> =>
    Promise.all([
      run.sleep('pause', minute),
      run.waitFor('paid', { tags: ['a'] }, { timeoutMs: 1 }),
    ])
  const { flows, pass } = await deploy({ job: (run) => round(run).then(() => round(run)) }, strict)
  await flows.start('job', 'r')
  for (const ms of [minute, minute]) await pass(ms)
  expect(await flows.counts()).toMatchObject({ completed: 1 })
})

test.each([
  [true, { failed: 4 }],
  [false, { completed: 4 }],
])(
  'children and continuations keep strict: %s, whatever their worker has',
  async (isStrict, counts) => {
    const { log, define, deploy } = await setUp(inMemory)
    const definitions = {
      payTwice,
      job: (run: Run, isLast?: true) =>
        isLast ? run.child('part', payTwice) : run.continueWith(true),
    }
    const flows = define(definitions, { strict: isStrict })
    await flows.start('job', 'started')
    await log.append('orders', 'placed', { schedule: [flows.starting('job', 'scheduled')] })
    await (await deploy(definitions, { strict: !isStrict })).pass(1)
    expect(await flows.counts()).toMatchObject(counts)
  },
)

test('one retry with force also finishes waiting and later children, and continuations', async () => {
  const { deploy } = await setUp(inMemory)
  const slow = (run: Run): Promise<unknown> => run.sleep('rest', day).then(() => payTwice(run))
  async function job(run: Run, page = 0): Promise<unknown> {
    if (page === 0) await Promise.all([run.child('slow', slow), run.child('first', payTwice)])
    await run.child('later', payTwice)
    await payTwice(run)
    return page < 2 ? run.continueWith(page + 1) : page
  }
  const { flows, pass } = await deploy({ job, slow, payTwice }, strict)
  await expect(flows.run('job', 'r')).rejects.toThrow("uses 'pay' twice")
  await expect(flows.result('r')).rejects.toMatchObject({ reason: 'repeatedName' })
  await flows.retry('r', { force: true })
  await pass(day)
  expect(await flows.result('r')).toBe(2)
})
