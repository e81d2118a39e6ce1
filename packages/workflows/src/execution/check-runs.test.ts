import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { day, fail, minute, setUp, withFinally } from '../../tests-support/set-up.js'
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

test.each([[['a', 'b']], [['b', 'a']], [['b']]])('the steps %j need no report', async (names) => {
  expect(await checked(sequence('a', 'b'), { job: sequence(...names) })).toEqual([])
})

test('it lists all added and renamed steps, and executes none', async () => {
  let calls = 0
  const job = (run: Run): Promise<void> =>
    run.step('new', () => ++calls).then(() => sequence('a', 'renamed', 'last')(run))
  expect(await checked(sequence('a', 'b'), { job })).toEqual([
    { id: 'job', workflow: 'job', added: ['new', 'renamed', 'last'], dropped: ['b'] },
  ])
  expect(calls).toBe(0)
})

test.each<[string, Definitions]>([
  ["uses 'a' twice", { job: sequence('a', 'a') }],
  ['would return', { job: () => 'skipped' }],
  ['passed: TypeError', { job: (run) => audit(run, 'a').then(bug) }],
  ["'rest' was stored by sleep()", { job: sequence('a', 'rest') }],
  ['Error: a bug', { job: (run) => run.step('a', () => 1).then(() => fail('a bug')) }],
  ["lacks version 1 of the workflow 'job'", {}],
])('it foretells: %s', async (text, release) => {
  expect(await checked(sequence('a'), release)).toMatchObject([
    { stop: expect.stringContaining(text) },
  ])
})

test.each<[string, Definitions[string]]>([
  ["uses 'a' twice", (run) => audit(run).then(() => sequence('a', 'a')(run))],
  ['TypeError', (run) => audit(run).then(bug)],
  ['passed: TypeError', (run) => withFinally(audit(run, 'a').then(bug), () => audit(run))],
])('after an added step, it reports as a doubt: %s', async (text, job) => {
  expect(await checked(sequence('a'), { job })).toMatchObject([
    { doubt: expect.stringContaining(text) },
  ])
})

const order =
  (hasReview: boolean) =>
  async (run: Run): Promise<void> => {
    const accepted = run
      .sleep('paid', minute)
      .then(() => (hasReview ? run.sleep('review', 5 * day) : undefined))
    const deadline = run.sleep('deadline', day)
    await sequence(
      await Promise.race([accepted.then(() => 'ship'), deadline.then(() => 'refund')]),
    )(run)
  }

test.each([true, false])(
  'it foretells a reversed race, if the old code has a review: %s',
  async (had) => {
    expect(await checked(order(had), { job: order(!had) })).toMatchObject([
      { stop: expect.stringContaining('race') },
    ])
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

test('a loop over an invented result ends', async () => {
  interface Folder {
    parent?: Folder
  }
  async function job(run: Run): Promise<void> {
    let folder = await run.step('folder', (): Folder => ({}))
    while (folder.parent) folder = folder.parent
    await sequence()(run)
  }
  expect(await checked(sequence(), { job })).toEqual([
    {
      id: 'job',
      workflow: 'job',
      added: ['folder'],
      dropped: [],
      doubt: expect.stringContaining('gave up'),
    },
  ])
})

test.each<[string, (run: Run) => Promise<unknown>]>([
  ['a guard', async (run) => (await audit(run)).startsWith('no') && fail('blocked')],
  ['a spread', async (run) => ({ ...(await run.step('audit', () => ({ a: { b: 1 } }))) }).a.b],
  [
    'a list of values',
    async (run) => Object.values(await run.step('audit', () => ({ a: 'b' })))[0]!.length,
  ],
  ['a search', (run) => audit(run).then((id) => ['ok'].find((one) => one === id)!.length)],
  [
    'a deadline',
    (run) => Promise.race([sequence('a')(run), run.sleep('audit', day).then(() => fail('late'))]),
  ],
  ['a comparison', async (run) => (await audit(run)) === 'ok' || fail('blocked')],
  [
    'a name',
    async (run) => {
      for (const name of ['audit', 'other'])
        await audit(run, `tell-${await run.step(name, () => name)}`)
    },
  ],
  [
    'a polling loop',
    async (run) => {
      let status = await audit(run)
      for (let round = 0; status !== 'ok'; round++) status = await audit(run, `poll-${round}`)
    },
  ],
])('it gives up and says so, if an invented result misleads %s', async (_, first) => {
  const [found] = await checked(sequence('a'), {
    job: (run) => first(run).then(() => sequence('a')(run)),
  })
  expect(found!.stop).toBeUndefined()
  expect(found!.doubt).toContain("how or when 'audit' ends")
  expect(found!.added.length).toBeLessThanOrEqual(100)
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
