import { expect, test } from 'vitest'
import { day, fail, minute, withFinally } from '../../../tests-support/set-up.js'
import { type Context, type Program, Story } from '../../../tests-support/story.js'

/** Goes through the batches one after another, and fails at the end if an item has failed. */
async function each(batches: string[], work: (item: string) => Promise<unknown>): Promise<void> {
  const errors: unknown[] = []
  for (const batch of batches)
    await Promise.all(
      batch.split('').map((item) => work(item).catch((error) => errors.push(error))),
    )
  if (errors.length > 0) throw new AggregateError(errors, 'Declined')
}

const inTurn = ({ act }: Context, ...names: string[]): Promise<unknown> =>
  names.reduce<Promise<unknown>>((done, name) => done.then(() => act(name)), Promise.resolve())

/** Returns the story after the broken effects have failed its run, and work again. */
async function failed(job: Program, broken = ['a']): Promise<Story> {
  const story = await Story.begin({ job, broken })
  await story.pass(minute, day)
  story.broken.clear()
  return story
}

test.each<[string, string, Program, string[]?]>([
  ['a step alone', 'x a y', (the) => inTurn(the, 'x', 'a', 'y')],
  ['a step beside begun ones', 'b c a', ({ act }) => each(['abc'], act)],
  ['a loop in which all have failed', 'a b', ({ act }) => each(['a', 'b'], act), ['a', 'b']],
  [
    'a loop that repeats a name',
    'b a c',
    async ({ act }) => {
      for (const effect of 'bac') await act('pay', { effect })
    },
  ],
  [
    'a step before a pause',
    'a',
    ({ run, act }) => withFinally(act('a'), () => run.sleep('pause', 1)),
  ],
  [
    'a step after an error that the function has handled',
    'fallback a',
    (the) => the.act('b').catch(() => inTurn(the, 'fallback', 'a')),
    ['a', 'b'],
  ],
])('the retry of %s needs no force', async (_, effects, job, broken) => {
  const story = await failed(job, broken)
  await story.retry()
  expect(await story.summary()).toBe(`completed: ${effects}`)
})

test.each<[string, string, string, Program, string[]?]>([
  ['a finally', 'unlock', 'a', ({ act }) => withFinally(act('a'), () => act('unlock'))],
  [
    'a loop',
    'b ship-b',
    'a ship-a',
    (the) => each(['a', 'b'], (item) => inTurn(the, item, `ship-${item}`)),
  ],
  [
    'parallel branches',
    'b c ship-b ship-c',
    'a ship-a',
    (the) => each(['abc'], (item) => inTurn(the, item, `ship-${item}`)),
  ],
  [
    'parallel branches with two errors',
    'c ship-c',
    'a b ship-a ship-b',
    (the) => each(['abc'], (item) => inTurn(the, item, `ship-${item}`)),
    ['a', 'b'],
  ],
  [
    'a join with a report',
    'b report',
    'a done',
    ({ act }) =>
      withFinally(Promise.all([act('a'), act('b')]), () => act('report')).then(() => act('done')),
  ],
  [
    'failed calls under one name',
    '',
    'a b',
    ({ act }) => each(['a', 'b'], (effect) => act('pay', { effect })),
    ['a', 'b'],
  ],
])(
  'a retry after %s is refused, and completes with force',
  async (_, before, after, job, broken) => {
    const story = await failed(job, broken)
    await expect(story.retry()).rejects.toThrow('has gone on after its error')
    expect(await story.summary()).toBe(`failed: ${before}`)
    expect((await story.flows.describe('r')).afterFailure).toBeDefined()
    await story.retry(true)
    expect(await story.summary()).toBe(`completed: ${`${before} ${after}`.trim()}`)
  },
)

test('a second retry may change what followed the first', async () => {
  const story = await failed(async (the) => {
    const charges = ['a', 'b'].map((item) => the.act(item).then(() => item))
    await Promise.allSettled(charges)
    await the.act('count')
    for (const result of await Promise.allSettled(charges))
      if (result.status === 'fulfilled') await the.act(`ship-${result.value}`)
    await Promise.all(charges)
  })
  story.broken.add('a')
  await story.retry(true)
  story.broken.clear()
  await expect(story.retry()).rejects.toThrow("'count', 'ship-b'")
  await story.retry(true)
  expect(await story.summary()).toBe('completed: b count ship-b a ship-a')
})

test('the worker stops a retry that a tool of release 0.13 has stored without that check', async () => {
  const story = await failed((the) =>
    inTurn(the, 'a', 'ship').catch((error) => the.act('refund').then(() => Promise.reject(error))),
  )
  for (const _ of [1, 2]) {
    await story.log.append('workflows', { type: 'Retried', tags: ['run:r'], data: {} })
    await story.pass()
    expect(await story.summary()).toBe('stopped: refund')
  }
  await story.retry(true)
  expect(await story.summary()).toBe('completed: refund a ship')
})

test('after a bug fix, a run that has refunded is held, and one that has not goes on', async () => {
  for (const [refunds, summary] of [
    [true, 'held: charge refund'],
    [false, 'completed: charge ship'],
  ] as const) {
    const story = await Story.begin({
      job: ({ act, release }) =>
        act('charge')
          .then(() => (release ? act('ship') : fail('A bug')))
          .catch(async (error) => {
            if (refunds) await act('refund')
            throw error
          }),
    })
    await story.release(1)
    await story.retry()
    expect(await story.summary()).toBe(summary)
  }
})

test('a patch stays false for work that a run has done after a retried error', async () => {
  const story = await failed(({ run, act, release }) =>
    withFinally(act('a'), () => act(release && run.patched('rename') ? 'charge' : 'pay')),
  )
  await story.release(1)
  await story.retry(true)
  expect(await story.summary()).toBe('completed: pay a')
})

test.each([[['a']], [['a', 'alert']]])(
  'a patch is true at a place that a run had not passed before the retry of %j',
  async (broken) => {
    const story = await failed(async ({ run, act }) => {
      await act('a').catch((error) =>
        act('alert')
          .catch(String)
          .then(() => Promise.reject(error)),
      )
      if (run.patched('fraud')) await act('check')
      await act('pay')
    }, broken)
    await story.retry(broken.length === 1)
    expect(await story.summary()).toMatch(/^completed: (alert )?a check pay$/u)
  },
)

test('a patch needs force if the code does not lead to the work that followed a retried error', async () => {
  const story = await failed(async ({ run, act, release }) => {
    if (release === 0) return withFinally(act('a'), () => act('pay'))
    await act('a')
    return act(run.patched('rename') ? 'charge' : 'pay')
  })
  await story.release(1)
  await story.retry(true)
  await expect(story.flows.result('r')).rejects.toThrow("has passed the patch 'rename'")
  await story.retry()
  expect(await story.summary()).toBe('held: pay a')
  await story.retry(true)
  await story.pass(minute)
  expect(await story.summary()).toBe('completed: pay a charge')
})

const apologizing =
  (race: Program): Program =>
  (the) =>
    race(the).then(
      (winner) => the.act(`ship-${String(winner)}`),
      (error) => the.act('apologize').then(() => Promise.reject(error)),
    )

test.each<[string, string, Program]>([
  [
    'a finished loser',
    'b apologize',
    apologizing(({ act }) => Promise.race([act('a').then(() => 'a'), act('b').then(() => 'b')])),
  ],
  [
    'a loser that finishes after the retry',
    'apologize a',
    apologizing(({ run, act }) =>
      Promise.race([
        act('a').then(() => run.sleep('slow', 9 * day)),
        run.sleep('deadline', 3 * day).then(() => 'late'),
      ]),
    ),
  ],
])('force does not let %s win a race', async (_, effects, job) => {
  const story = await failed(job)
  await story.retry(true)
  await story.pass(2 * day)
  await story.retry(true)
  await expect(story.flows.result('r')).rejects.toThrow('would now win a race')
  expect(await story.summary()).toBe(`stopped: ${effects}`)
})

test('force lets the retried step win the race that its error had won', async () => {
  const story = await failed(
    apologizing(({ run, act }) =>
      Promise.race([act('a').then(() => 'a'), run.sleep('deadline', 3 * day)]),
    ),
  )
  await story.retry(true)
  expect(await story.summary()).toBe('completed: apologize a ship-a')
})
