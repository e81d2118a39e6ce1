import type { LogEvent } from '@goethe/core'
import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { day, minute, setUp, warningsWith, withFinally } from '../../tests-support/set-up.js'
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
      (await flows.historyOf('r')).flatMap(({ type, name }) => (type === 'Done' ? name : []))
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
  [true, { failed: 4 }, 0],
  [false, { completed: 4 }, 1],
])(
  'children and continuations keep strict: %s, whatever their worker has',
  async (isStrict, counts, warningCount) => {
    const warnings = warningsWith('GOETHE_REPEATED_NAME')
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
    expect(warnings).toHaveLength(warningCount)
  },
)

test.each([
  [true, ['report'], 0],
  [false, ['a', 'b', 'report'], 1],
])(
  'with strict: %s, a cancelled queue of steps does %j',
  async (isStrict, expected, warningCount) => {
    const warnings = warningsWith('GOETHE_WORK_AFTER_CANCEL')
    const effects: string[] = []
    async function campaign(run: Run): Promise<void> {
      const first = run.sleep('slow', day)
      await Promise.allSettled([first])
      for (const name of ['a', 'b'])
        await Promise.allSettled([run.step(name, () => effects.push(name))])
      await run.step('report', () => effects.push('report'), { shielded: true })
      await first
    }
    const { deploy } = await setUp(inMemory)
    const { flows, worker } = await deploy({ campaign }, { strict: isStrict })
    await flows.start('campaign', 'r')
    await worker.idle()
    await flows.cancel('r')
    await expect(flows.result('r')).rejects.toMatchObject({ name: 'Cancelled' })
    expect([effects, warnings.length]).toEqual([expected, warningCount])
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

const rest = (run: Run): Promise<void> => run.sleep('rest', day)
const late = (run: Run): Promise<number> => run.step('late', () => 1)
const expecting = (isRight: (event: LogEvent | null) => boolean) => async (run: Run) => {
  try {
    if (!isRight(await run.waitFor('paid', { tags: ['a'] }, { timeoutMs: day })))
      throw new Error('Unpaid')
  } catch {
    await late(run)
  }
}

test.each<[string, number, (run: Run) => Promise<unknown>]>([
  ['a step in a finally', 1, (run) => withFinally(rest(run), () => late(run))],
  ['a sleep in a finally', 1, (run) => withFinally(rest(run), () => run.sleep('late', 1))],
  ['a child in a catch', 1, (run) => rest(run).catch(() => run.child('late', late))],
  [
    'a catch that ignores the errors of its steps',
    1,
    (run) =>
      rest(run).catch(async (error: unknown) => {
        await Promise.allSettled([late(run), run.step('release', () => 1)])
        throw error
      }),
  ],
  ['a catch that also handles a timeout', 1, expecting((event) => event !== null)],
  ['a catch that also handles a wrong event', 1, expecting((event) => event?.type === 'Paid')],
  [
    'the fallback for a missing event, which looks the same',
    1,
    async (run) => (await run.waitFor('paid', { tags: ['a'] }).catch(() => null)) ?? late(run),
  ],
  ['the work after allSettled', 0, (run) => Promise.allSettled([rest(run)]).then(() => late(run))],
  [
    'a queue',
    0,
    (run) => {
      const first = rest(run)
      return withFinally(Promise.all([first, withFinally(first, () => late(run))]), () =>
        run
          .step('report', () => 1, { shielded: true })
          .then(() => run.sleep('pause', 1).catch(() => undefined)),
      )
    },
  ],
])('the timeline shows the refusal of %s, with %i warnings', async (_, count, job) => {
  const warnings = warningsWith('GOETHE_WORK_AFTER_CANCEL')
  const { deploy } = await setUp(inMemory)
  const { flows, worker } = await deploy({ job, late }, strict)
  await flows.start('job', 'r')
  await worker.idle()
  await flows.cancel('r')
  await expect(flows.result('r')).rejects.toMatchObject({ name: 'Cancelled' })
  expect(JSON.stringify(await flows.historyOf('r'))).toContain("'late' did not begin")
  expect(warnings).toHaveLength(count)
})

test.each<[string, (run: Run) => Promise<unknown>]>([
  ['completed', (run) => rest(run).catch(() => late(run).catch(() => undefined))],
  [
    'failed',
    (run) =>
      withFinally(rest(run), () => late(run)).catch((cause: unknown) => {
        throw new Error('The order has failed', { cause })
      }),
  ],
])('a refused clean-up also warns if the run ends as %s', async (state, job) => {
  const warnings = warningsWith('GOETHE_WORK_AFTER_CANCEL')
  const { deploy } = await setUp(inMemory)
  const { flows, worker } = await deploy({ job }, strict)
  await flows.start('job', 'r')
  await worker.idle()
  await flows.cancel('r')
  await worker.idle()
  expect(await flows.describe('r')).toMatchObject({ state })
  expect(warnings).toEqual([expect.stringContaining("'late'")])
})
