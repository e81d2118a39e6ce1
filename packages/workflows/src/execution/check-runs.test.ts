import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { awaitPayment, day, fail, minute, setUp } from '../../tests-support/set-up.js'
import type { CheckedRun, Definitions, Run } from '../index.js'

const sequence =
  (...names: string[]) =>
  async (run: Run): Promise<void> => {
    for (const name of names) (await run.step(name, () => ({ name }))).name.trim()
    await run.sleep('rest', 9 * day)
  }

const audit = (run: Run, name = 'audit'): Promise<string> => run.step(name, () => 'ok')
const bug = (): unknown => JSON.parse('{}').address.zip

/** What `check` says of a strict run that has waited for a day. */
async function checked(job: Definitions[string], release: Definitions): Promise<CheckedRun[]> {
  const { log, define, deploy } = await setUp(inMemory)
  const { flows, worker, pass } = await deploy({ job, finished: () => 1 }, { strict: true })
  for (const name of ['job', 'finished']) await flows.start(name, name)
  for (const ms of [minute, day]) await pass(ms)
  await worker.close()
  const { point } = await log.history()
  const found: CheckedRun[] = []
  for await (const run of define(release).check()) found.push(run)
  expect((await log.history()).point).toBe(point)
  return found
}

test('code that fits needs no report, even if it has changed what lies ahead or behind a patch', async () => {
  async function job(run: Run): Promise<void> {
    if (run.patched('audit')) await audit(run)
    await sequence('a', 'b')(run)
    await audit(run, 'later')
  }
  expect(await checked(sequence('a', 'b'), { job })).toEqual([])
})

test('it names the first difference, and executes nothing', async () => {
  let calls = 0
  const job = (run: Run): Promise<unknown> =>
    audit(run, 'a').then(() => run.step('new', () => ++calls))
  expect(await checked(sequence('a', 'b'), { job })).toEqual([
    { id: 'job', workflow: 'job', stop: expect.any(String), added: ['new'], dropped: ['b'] },
  ])
  expect(calls).toBe(0)
})

test.each<[string, Definitions]>([
  ["begins 'a~2'", { job: sequence('a', 'a') }],
  ['the code returns', { job: () => 'skipped' }],
  ['throws TypeError', { job: (run) => audit(run, 'a').then(bug) }],
  ["'rest' was stored by sleep()", { job: sequence('a', 'rest') }],
  ['Error: a bug', { job: (run) => run.step('a', () => 1).then(() => fail('a bug')) }],
  ["lacks version 1 of the workflow 'job'", {}],
])('it foretells: %s', async (text, release) => {
  expect(await checked(sequence('a'), release)).toMatchObject([
    { stop: expect.stringContaining(text) },
  ])
})

test('it foretells that parallel waits will share an event, but spares the losers of races', async () => {
  const parallel = (run: Run): Promise<unknown> =>
    Promise.all(
      [1, 2].map(async (item) => {
        await audit(run, `pack-${item}`)
        await awaitPayment(run, 1)
        await audit(run, `ship-${item}`)
      }),
    )
  async function remind(run: Run): Promise<void> {
    while (!(await Promise.race([awaitPayment(run, 1), run.sleep('limit', minute)])));
    await audit(run)
  }
  expect(await checked(parallel, { job: parallel })).toMatchObject([
    { stop: expect.stringContaining('Parallel branches') },
  ])
  expect(await checked(remind, { job: remind })).toEqual([])
})

test.each([
  [false, 1],
  [true, 0],
])(
  'with shielded: %s, a clean-up that release 0.13 has begun gives %i reports',
  async (shielded, count) => {
    const { log, define } = await setUp(inMemory)
    const error = { name: 'Cancelled', message: 'The run was cancelled' }
    const stored = [
      ['Started', { format: 2, workflow: 'job', version: 1, tags: [] }],
      ['CancelRequested', {}],
      ['Done', { name: 'rest', kind: 'sleep', error, isCancelled: true }],
      ['Retrying', { name: 'refund', attempt: 1, delayMs: day, error }],
    ] as const
    await log.append(
      'workflows',
      stored.map(([type, data]) => ({ type, tags: ['run:r'], data })),
    )
    const job = (run: Run): Promise<unknown> =>
      run.sleep('rest', day).catch(() => run.step('refund', () => 1, { shielded }))
    const stops: string[] = []
    for await (const { stop } of define({ job }).check()) stops.push(stop)
    expect(stops).toEqual(Array(count).fill(expect.stringContaining("goes on to 'refund'")))
  },
)

test('it misses no run that a sweep moves meanwhile', async () => {
  const { define } = await setUp(inMemory)
  const flows = define({ job: sequence() })
  await Promise.all(Array.from({ length: 45 }, (_, at) => flows.start('job', `r${at}`)))
  const ids = new Set<string>()
  for await (const { id } of define({}).check()) {
    if (ids.size === 0) await flows.sweep({ keepMs: 0 })
    ids.add(id)
  }
  expect(ids.size).toBe(45)
})

test('isReplaying lets a function log each place once, through wake-ups and checks', async () => {
  const lines: string[] = []
  async function job(run: Run): Promise<void> {
    const note = (line: string): unknown => run.isReplaying || lines.push(line)
    note('begun')
    await run.append('note', 'out', { type: 'Noted' })
    note('appended')
    await run.step(
      'call',
      ({ attempt }) => note(`attempt ${attempt}`) && (attempt > 1 || fail('busy')),
    )
    await run.sleep('pause', minute)
    note('woken')
    await run.sleep('rest', 9 * day)
  }
  await checked(job, { job })
  expect(lines).toEqual(['begun', 'appended', 'attempt 1', 'attempt 2', 'woken'])
})

test('it visits delayed runs, and those that continue meanwhile, once each', async () => {
  const { log, define, deploy } = await setUp(inMemory)
  const { flows, pass } = await deploy({
    job: (run) => run.sleep('rest', minute).then(run.continueWith),
  })
  const ids = Array.from({ length: 25 }, (_, at) => `r${at}`)
  await Promise.all(ids.map((id) => flows.start('job', id)))
  await pass(minute)
  await flows.start('job', 'delayed', 1, { delayMs: minute })
  const schedule = ['scheduled', 'r0'].map((id) => flows.starting('job', id, 1, { delayMs: day }))
  await log.append('orders', 'placed', { schedule })
  const found: string[] = []
  for await (const { id } of define({}).check()) if (found.push(id) === 2) await pass(minute)
  expect(found.sort()).toEqual([...ids, 'delayed', 'scheduled'].sort())
})
