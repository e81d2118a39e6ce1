import { expect, test } from 'vitest'
import { inMemory } from '../../../tests-support/logs.js'
import { day, fail, minute, setUp } from '../../../tests-support/set-up.js'
import type { Run } from '../../index.js'

type Act = (name: string, item?: string) => Promise<unknown>
type Program = (run: Run, act: Act, isNew: boolean) => Promise<unknown>

/** Runs the old code for a while, and then the new one. Returns how the run ends, and all its effects. */
async function released(
  program: Program,
  { oldMs = day, format = 2, cancels = false, forces = false } = {},
): Promise<string[]> {
  const { log, define, deploy } = await setUp(inMemory)
  const effects: string[] = []
  await log.append('workflows', {
    type: 'Started',
    tags: ['run:r'],
    data: { format, workflow: 'job', version: 1, tags: [] },
  })
  for (const isNew of [false, true]) {
    const { flows, worker, pass } = await deploy({
      async job(run) {
        await program(run, (name, item = name) => run.step(name, () => effects.push(item)), isNew)
        for (const name of ['rest', 'replay']) await run.sleep(name, 3 * day)
      },
    })
    for (const ms of isNew ? [day, 3 * day, 3 * day, 3 * day] : [minute, oldMs]) await pass(ms)
    if (cancels && !isNew) await flows.cancel('r').then(() => worker.idle())
    if (forces && isNew) await flows.retry('r', { force: true }).then(() => pass(3 * day))
    await worker.close()
  }
  const { state, error } = await define({}).describe('r')
  return [error?.name ?? state, ...effects]
}

const racing =
  (approval: Program): Program =>
  async (run, act, isNew) => {
    const approved = run.sleep('approved', minute).then(() => approval(run, act, isNew))
    await act(
      await Promise.race([
        approved.then(() => 'ship'),
        run.sleep('deadline', day).then(() => 'refund'),
      ]),
    )
  }

test.each([
  { format: 2, oldMs: day },
  { format: 2, oldMs: 0 },
  { format: 1, oldMs: day },
  { format: 1, oldMs: 0 },
])('added steps leave a race decided: %j', async (options) => {
  const program = racing(async (_run, act, isNew) => isNew && (await act('audit')) && act('report'))
  expect(await released(program, options)).toEqual(['completed', 'ship', 'audit', 'report'])
})

test('steps that are added before a race and within it leave it decided', async () => {
  const program: Program = async (run, act, isNew) => {
    if (isNew) await act('check').then(() => act('note'))
    const approved = Promise.resolve(isNew && act('audit')).then(() =>
      run.sleep('approved', minute),
    )
    await act(
      await Promise.race([
        approved.then(() => 'ship'),
        run.sleep('deadline', day).then(() => 'refund'),
      ]),
    )
  }
  expect(await released(program)).toEqual(['completed', 'ship', 'check', 'note', 'audit'])
})

test('a release may run passed steps in parallel, and add one to them', async () => {
  const program: Program = async (_run, act, isNew) => {
    await (isNew ? Promise.all([act('a'), act('b'), act('added')]) : act('a').then(() => act('b')))
    await act('c')
  }
  expect(await released(program)).toEqual(['completed', 'a', 'b', 'c', 'added'])
})

test('a run stops if an added wait would reverse its race', async () => {
  expect(
    await released(racing(async (run, _act, isNew) => isNew && run.sleep('cool', day))),
  ).toEqual(['Stopped', 'ship'])
})

test('a run stops if a removed step would reverse its race', async () => {
  const program = racing(
    async (run, _act, isNew) =>
      isNew || run.step('audit', () => fail('busy'), { retryDelayMs: 30 * day }),
  )
  expect(await released(program)).toEqual(['Stopped', 'refund'])
})

test('it also stops if the same release adds a step to the winner', async () => {
  const program: Program = async (run, act, isNew) => {
    const audit = () => run.step('audit', () => fail('busy'), { retryDelayMs: 30 * day })
    const approved = run.sleep('approved', minute).then(() => isNew || audit())
    const expired = run.sleep('deadline', day).then(() => isNew && act('note'))
    await act(await Promise.race([approved.then(() => 'ship'), expired.then(() => 'refund')]))
  }
  expect(await released(program)).toEqual(['Stopped', 'refund'])
})

test('a run stops if the wait that has won its race is removed', async () => {
  const program: Program = async (run, act, isNew) => {
    const deadline = isNew ? [] : [run.sleep('deadline', minute).then(() => 'refund')]
    await act(await Promise.race([run.sleep('approved', 2 * day).then(() => 'ship'), ...deadline]))
  }
  expect(await released(program)).toEqual(['Stopped', 'refund'])
})

test('a run stops if an added step would take the counter of another', async () => {
  const program: Program = async (_run, act, isNew) => {
    if (isNew) await act('mail', 'welcome')
    await act('charge')
    await act('mail', 'receipt')
  }
  expect(await released(program)).toEqual(['Stopped', 'charge', 'receipt'])
})

test('a run stops if the operation that has got its cancellation is removed', async () => {
  const program: Program = (run, act, isNew) =>
    Promise.resolve(isNew || run.sleep('cool', 9 * day)).then(
      () => act('ship'),
      () => act('refund'),
    )
  expect(await released(program, { cancels: true })).toEqual(['Stopped', 'refund'])
})

test('parallel branches keep their counters when a release adds one step and removes another', async () => {
  const program: Program = (_run, act, isNew) =>
    Promise.all(
      ['a', 'b'].map(async (item) => {
        for (const name of isNew ? ['charge', 'audit', 'ship'] : ['charge', 'ship', 'log'])
          await act(name, `${name} ${item}`)
      }),
    )
  expect(await released(program)).toEqual([
    'completed',
    ...['charge', 'ship', 'log', 'audit'].flatMap((name) => [`${name} a`, `${name} b`]),
  ])
})

const movedReview: Program = async (run, act, isNew) => {
  const review = (): Promise<unknown> => run.sleep('review', 2 * day)
  const accepted = run.sleep('approved', minute).then(() => isNew || review())
  if (!(await Promise.race([accepted.then(() => true), run.sleep('deadline', day)])))
    return act('refund')
  if (isNew) await review()
  return act('ship')
}

test.each([false, true])(
  'a run stops if a moved wait would reverse its race, with force: %s',
  async (forces) => {
    expect(await released(movedReview, { forces })).toEqual(['Stopped', 'refund'])
  },
)

test('a run stops if the deadline that has won its race now begins later', async () => {
  const program: Program = async (run, act, isNew) => {
    const review = run.sleep('review', 2 * day).then(() => 'ship')
    if (isNew) await review
    await act(await Promise.race([review, run.sleep('deadline', day).then(() => 'refund')]))
  }
  expect(await released(program)).toEqual(['Stopped', 'refund'])
})

test('a run goes on if a release shortens one branch of a Promise.all', async () => {
  const program: Program = async (run, act, isNew) => {
    const reminded = run.sleep('deadline', day).then(() => isNew || act('remind'))
    await Promise.all([
      run.sleep('approved', minute).then(() => run.sleep('review', 2 * day)),
      reminded,
    ])
    await act('ship')
  }
  expect(await released(program)).toEqual(['completed', 'remind', 'ship'])
})

test.each([
  [1, 0],
  [30, 1],
])(
  'a step that is added to %i branches costs %i calls with invented results',
  async (length, expected) => {
    const calls = new Set<Run>()
    const program: Program = (run, act, isNew) =>
      Promise.all(
        Array.from({ length }, async (_, item) => {
          await act(`charge-${item}`)
          if (isNew && typeof (await act(`audit-${item}`)) !== 'number') calls.add(run)
          await act(`ship-${item}`)
        }),
      )
    expect([(await released(program))[0], calls.size]).toEqual(['completed', expected])
  },
)

test('a cancellation executes no step behind the removed wait of a parallel branch', async () => {
  const { deploy } = await setUp(inMemory)
  let parcels = 0
  const jobOf = (isNew: boolean) => (run: Run) =>
    Promise.all([
      Promise.resolve(isNew || run.sleep('cool', day)).then(() =>
        run.step('ship', () => ++parcels),
      ),
      run.step('bill', () => 1).then(() => run.sleep('rest', day)),
    ])
  const { flows, worker } = await deploy({ job: jobOf(false) })
  await flows.start('job', 'r')
  await worker.idle()
  await worker.close()
  await flows.cancel('r')
  await deploy({ job: jobOf(true) })
  await expect(flows.result('r')).rejects.toThrow("gets the cancellation at 'ship'")
  await flows.retry('r', { force: true })
  await expect(flows.result('r')).rejects.toMatchObject({ name: 'Cancelled' })
  expect(parcels).toBe(0)
})

test('a step that moves from before a race to the end of its loser is no rival of itself', async () => {
  const program: Program = async (run, act, isNew) => {
    if (!isNew) await act('moved')
    const late = run.sleep('deadline', minute).then(() => isNew && act('moved'))
    await act(await Promise.race([act('pay').then(() => 'ship'), late.then(() => 'refund')]))
    if (!isNew) await act('removed')
  }
  expect(await released(program)).toEqual(['completed', 'moved', 'pay', 'ship', 'removed'])
})
