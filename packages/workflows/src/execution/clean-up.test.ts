import { expect, test } from 'vitest'
import { day, fail, minute, warningsWith, withFinally } from '../../tests-support/set-up.js'
import { type Context, type Program, Story } from '../../tests-support/story.js'

const shielded = { shielded: true, maxAttempts: 3 }
const rest: Program = ({ run }) => run.sleep('rest', 9 * day)

async function book({ run, act }: Context, work?: Promise<unknown>): Promise<void> {
  try {
    await (work ?? run.sleep('confirmed', 9 * day))
  } catch (error) {
    await act('refund', shielded)
    await act('tell', shielded)
    throw error
  }
}

const shapes: [string, string, Program][] = [
  ['Promise.all', 'cancelled', (the) => Promise.all([rest(the), book(the)])],
  ['a race', 'cancelled', (the) => Promise.race([book(the), rest(the)])],
  [
    'a late await',
    'cancelled',
    (the) => Promise.resolve([book(the)]).then(([late]) => rest(the).then(() => late)),
  ],
  ['a catch that returns', 'completed', (the) => Promise.all([rest(the), book(the)]).catch(String)],
  [
    'a catch that throws another error',
    'failed',
    (the) => Promise.all([rest(the), book(the)]).catch(() => fail('No trip')),
  ],
]

test.each(shapes)('a cancelled run finishes its clean-up despite %s', async (_, end, job) => {
  const story = await Story.begin({ job, broken: ['refund'] })
  await story.cancel()
  expect(await story.flows.describe('r')).toMatchObject({
    isCancelling: true,
    waits: [{ name: 'refund' }],
  })
  for await (const verdict of story.flows.check()) expect.unreachable(verdict.stop)
  await story.release(1)
  story.broken.clear()
  await story.pass(minute)
  expect(await story.summary()).toBe(`${end}: refund tell`)
})

const failing: Program = (the) =>
  Promise.all([
    book(the, the.act('hotel')),
    the.act('flight'),
    the.run.sleep('pause', 1).then(() => the.act('mail')),
  ])

test('after an error, only shielded steps go on, and each forced retry repeats the error that the function threw', async () => {
  const story = await Story.begin({ job: failing, broken: ['flight', 'hotel', 'refund'] })
  await story.pass(1)
  story.broken.clear()
  await story.pass(minute)
  expect(await story.summary()).toBe('failed: refund tell')
  expect((await story.flows.describe('r')).afterFailure).toContainEqual({ run: 'r', name: 'tell' })
  await story.retry(true)
  await story.retry(true)
  expect(await story.summary()).toBe('completed: refund tell hotel flight mail')
})

test('an operator can end a run that waits for its clean-up', async () => {
  const story = await Story.begin({ job: failing, broken: ['flight', 'hotel', 'refund'] })
  await story.cancel(true)
  expect(await story.summary()).toBe('cancelled: ')
})

test('a function that catches an error and returns ends at once, and warns of the open clean-up', async () => {
  const warnings = warningsWith('GOETHE_NOT_AWAITED')
  const story = await Story.begin({
    job: (the) => failing(the).catch(String),
    broken: ['flight', 'hotel', 'refund'],
  })
  expect(await story.summary()).toBe('completed: ')
  expect(warnings).toEqual([expect.stringContaining("shielded step 'refund'")])
})

test('a cancelled queue stops before its next step, and ends after a second request', async () => {
  const story = await Story.begin({
    async job(the) {
      const first = rest(the)
      await Promise.allSettled([first])
      for (const name of ['a', 'b']) await Promise.allSettled([the.act(name)])
      await the.act('report', shielded)
      await first
    },
  })
  await story.cancel()
  expect(await story.summary()).toBe('stopped: ')
  await story.cancel()
  expect(await story.summary()).toBe('cancelled: report')
})

test('a run with an undo refuses further work without a stop, and its timeline shows that', async () => {
  const story = await Story.begin({
    job: (the) =>
      withFinally(
        the.run.step('charge', () => 1, { undo: 'part' }).then(() => rest(the)),
        () => the.act('ship'),
      ),
    part: ({ act }) => act('refund'),
  })
  await story.cancel()
  expect(await story.summary()).toBe('cancelled: refund')
  expect(JSON.stringify(await story.flows.describe('r'))).toContain("'ship' did not begin")
})

test('a function may ignore the error of a clean-up that it awaits', async () => {
  const job: Program = (the) =>
    withFinally(rest(the), () => the.act('mail', { shielded: true }).catch(String))
  const story = await Story.begin({ job, broken: ['mail'] })
  await story.cancel()
  expect(await story.summary()).toBe('cancelled: ')
})

const charge: Program = ({ act }) => act('charge', shielded)
const within: Program = (the) =>
  book(
    the,
    the.run.child('pay', 'part').then(() => rest(the)),
  )
const before: Program = (the) => the.run.child('pay', 'part').then(() => book(the))

test.each<[string, Program, Program, number, string]>([
  ['waits for its child', within, charge, 1, 'charge refund tell'],
  ['gets the result of a child that has completed', before, charge, 1, 'charge refund tell'],
  [
    'gets none from a child that has cleaned up',
    before,
    (the) => charge(the).then(() => book(the).catch(String)),
    1,
    'charge refund tell',
  ],
  ['waits no longer after a second request', within, charge, 2, 'refund tell charge'],
])('a cancelled parent %s', async (_, job, part, requests, effects) => {
  const story = await Story.begin({ job, part, broken: ['charge'] })
  for (let left = requests; left > 0; left--) await story.cancel()
  story.broken.clear()
  await story.pass(minute)
  expect(await story.summary()).toBe(`cancelled: ${effects}`)
})

test.each<[string[] | undefined, Program]>([
  [undefined, async () => undefined],
  [['refund'], ({ act }) => act('refund', shielded)],
  [['refund'], ({ act }) => act('refund', shielded).then(() => act('mail'))],
  [['release'], ({ run }) => run.append('release', 'seats', 'free')],
])("after the function's own error, afterFailure has %j", async (names, cleanUp) => {
  const story = await Story.begin({
    async job(the) {
      await the.run.append('hold', 'seats', 'held')
      await withFinally(
        the.act('charge').then(() => fail('A bug')),
        () => cleanUp(the),
      )
    },
  })
  const { state, afterFailure } = await story.flows.describe('r')
  expect([state, afterFailure?.map(({ name }) => name)]).toEqual(['failed', names])
})

const once = { shielded: true }
const afterPause = (the: Context, next: () => unknown): Promise<unknown> =>
  the.run.sleep('pause', 1).then(next)

test.each<[string, string[] | undefined, Program]>([
  [
    'a shielded step that ends after the error',
    ['charge'],
    (the) => Promise.all([charge(the), the.act('mail')]),
  ],
  [
    'a failure in a catch',
    ['refund'],
    ({ act }) => act('refund', once).then(() => act('mail', once)),
  ],
  ['an ordinary failure', undefined, ({ act }) => act('pay', once).then(() => act('mail'))],
])('after %s, afterFailure has %j', async (_, names, job) => {
  const story = await Story.begin({ job, broken: ['charge', 'mail'] })
  story.broken.clear()
  await story.pass(minute)
  const { state, afterFailure } = await story.flows.describe('r')
  expect([state, afterFailure?.map(({ name }) => name)]).toEqual(['failed', names])
})

test.each(['failed', 'cancelled'])(
  'a shielded step does not let the child of a %s run work on',
  async (end) => {
    const story = await Story.begin({
      job: (the) =>
        Promise.all([
          charge(the),
          the.run.child('c', 'part'),
          afterPause(the, () => fail('A bug')),
        ]),
      part: (the) =>
        book(
          the,
          the.run.sleep('pack', 10).then(() => the.act('ship')),
        ),
      broken: ['charge'],
    })
    if (end === 'cancelled') await story.cancel()
    story.broken.clear()
    await story.pass(1, 10, minute)
    expect(await story.summary()).toBe(`${end}: refund tell charge`)
  },
)

test.each<[string, Program]>([
  ['was cancelled', (the) => the.act('pay').then(() => the.run.sleep('pack', day))],
  ['has completed', ({ act }) => act('late', { ...shielded, retryDelayMs: 10, effect: 'owed' })],
])(
  'if a release takes back the error of a failing run, a child that %s keeps its work',
  async (_, part) => {
    const story = await Story.begin({
      job: (the) =>
        Promise.all([
          charge(the),
          the.run.child('c', 'part'),
          afterPause(the, () => the.release || fail('A bug')),
        ]),
      part,
      broken: ['charge', 'owed'],
    })
    story.broken.clear()
    await story.pass(1, 10)
    await story.release(1)
    await story.pass(minute, day)
    expect(await story.summary()).toMatch(/^completed: (pay|owed) charge$/u)
  },
)

test('after an error, a branch that has got none finishes all its shielded steps', async () => {
  const story = await Story.begin({
    job: (the) => Promise.all([the.act('check'), charge(the).then(() => the.act('pay', shielded))]),
    broken: ['check', 'charge'],
  })
  story.broken.clear()
  await story.pass(minute)
  expect(await story.summary()).toBe('failed: charge pay')
  await story.retry(true)
  expect(await story.summary()).toBe('completed: charge pay check')
})
