import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { day, fail, minute, setUp, withFinally } from '../../tests-support/set-up.js'
import { type Program, Story } from '../../tests-support/story.js'

test('a stopped child stops its parent, whose retry continues all stopped children', async () => {
  const { deploy, typesIn } = await setUp(inMemory)
  const keys = new Set<string>()
  const receipt: { self?: unknown } = {}
  receipt.self = receipt
  const { flows, worker, pass } = await deploy({
    async ship(run, delayMs: number) {
      await run.sleep('pack', delayMs)
      await run.step('ship', ({ key }) => keys.add(key) && receipt)
    },
    order: (run) =>
      Promise.all([run.child('a', 'ship', minute), run.child('b', 'ship', 2 * minute)]).catch(() =>
        run.append('refund', 'refunds', { type: 'Refunded' }),
      ),
  })
  await flows.start('order', 'r')
  await pass(minute)
  await pass(minute)
  await expect(flows.result('r')).rejects.toThrow("The child 'r/a' was stopped")
  await flows.retry('r')
  await worker.idle()
  await expect(flows.result('r')).rejects.toMatchObject({ name: 'Stopped' })
  delete receipt.self
  await flows.retry('r')
  await flows.result('r')
  expect([keys.size, await typesIn('refunds')]).toEqual([2, []])
})

const shielded = { shielded: true }
const ship: Program = ({ run, act }) => run.sleep('pack', day).then(() => act('ship'))
const refund: Program = ({ act }) => act('refund', { ...shielded, maxAttempts: 2 })
const audit: Program = ({ act }) => act('audit', shielded)

function saga(work: Program, undo: Program): Program {
  return (the) =>
    work(the).catch((error: unknown) => withFinally(Promise.reject(error), () => undo(the)))
}

function withOwnError(work: Program): Program {
  return (the) => work(the).catch(() => fail('No booking'))
}

/** The parent fails after its child has charged. Then all services work again. */
async function failedParent(part: Program, broken: string[]): Promise<Story> {
  let isDown = true
  const story = await Story.begin({
    job: ({ run }) =>
      Promise.all([
        run.child('c', 'part'),
        run
          .sleep('pause', 1)
          .then(() => run.step('car', () => isDown && fail('Down'), { maxAttempts: 1 })),
      ]),
    part: (the) => the.act('charge').then(() => part(the)),
    broken,
  })
  await story.pass(1)
  isDown = false
  story.broken.clear()
  return story
}

test.each<[string, string[], Program]>([
  ['throws the cancellation again', [], saga(ship, refund)],
  ['returns', [], (the) => saga(ship, refund)(the).catch(String)],
  ['throws its own error', [], withOwnError(saga(ship, refund))],
  ['is about to throw its own error', ['refund'], withOwnError(saga(ship, refund))],
  [
    'collects its errors',
    [],
    (the) => Promise.any([saga(ship, refund)(the), the.run.sleep('rest', day)]),
  ],
  ['had a failed step before', ['ship', 'refund'], saga(({ act }) => act('ship'), refund)],
])('no plain retry continues a cancelled child that refunds and %s', async (_, broken, part) => {
  const story = await failedParent(part, broken)
  for (let retries = 0; retries < 2; retries++) {
    expect((await story.flows.describe('r')).afterFailure).toEqual([{ run: 'r/c', name: 'refund' }])
    await story.retry()
    await story.pass(minute, day)
    await expect(story.flows.result('r')).rejects.toThrow(/'r\/c' .* undone/u)
  }
  expect(await story.summary()).toBe('stopped: charge refund')
})

test.each<[string, string, string[], Program]>([
  ['has audited in a finally', ' ship', [], (the) => withFinally(ship(the), () => audit(the))],
  ['has audited, and thrown its own error', ' ship', [], withOwnError(saga(ship, audit))],
  ['has audited, and returned', '', [], (the) => ship(the).catch(() => audit(the))],
  [
    'has audited and failed to refund',
    ' ship',
    ['refund'],
    saga(ship, (the) => audit(the).then(() => the.act('refund', shielded))),
  ],
])('only force after the stop continues a child that %s', async (_, rest, broken, part) => {
  const story = await failedParent(part, broken)
  await story.retry(true)
  expect(await story.summary()).toBe('stopped: charge audit')
  await story.retry(true)
  await story.pass(day)
  expect(await story.summary()).toBe(`completed: charge audit${rest}`)
})

test('a parent stops at a failed child that has refunded', async () => {
  const story = await Story.begin({
    job: ({ run }) => run.child('c', 'part'),
    part: saga(({ act }) => act('ship'), refund),
    broken: ['ship'],
  })
  story.broken.clear()
  await story.retry()
  expect(await story.summary()).toBe('stopped: refund')
})

test('a sweep keeps the children and grandchildren that a retry could continue, and no longer', async () => {
  const story = await Story.begin({
    job: ({ run }) => withFinally(run.child('c', 'part'), () => run.sleep('rest', day)),
    part: ({ run, act }) =>
      run.id === 'r/c' ? run.child('d', 'part') : act('credit').then(() => act('tell')),
    broken: ['tell'],
  })
  await story.pass(day)
  await story.flows.sweep({ keepMs: minute })
  story.broken.clear()
  await story.retry()
  expect(await story.summary()).toBe('completed: credit tell')
  await story.flows.sweep({ keepMs: 0 })
  expect((await story.flows.list()).runs).toEqual([])
})

test('a retry does not start a child again whose events are gone', async () => {
  const story = await failedParent(ship, [])
  await story.log.redact('workflows', {
    match: { tags: ['run:r/c'] },
    reason: 'test',
    keepTags: [],
  })
  await story.retry(true)
  await expect(story.flows.result('r')).rejects.toThrow("'r/c' was erased or removed")
  expect(await story.summary()).toBe('stopped: charge')
})

test.each<[string, string, Program]>([
  [
    'has appended in its catch',
    'stopped: charge',
    withOwnError(saga(ship, ({ run }) => run.append('undo', 'refunds', 'due'))),
  ],
  ['has only returned', 'completed: charge ship', (the) => Promise.allSettled([ship(the)])],
  [
    'has stopped at a plain refund',
    'completed: charge ship',
    saga(ship, ({ act }) => act('refund')),
  ],
  ['has done nothing in its catch', 'completed: charge ship', withOwnError(ship)],
  [
    'has handled an earlier error',
    'completed: charge audit ship',
    (the) =>
      the
        .act('coupon')
        .catch(() => audit(the))
        .then(() => withOwnError(ship)(the)),
  ],
])('if a cancelled child %s, the retry of its parent is %s', async (_, summary, part) => {
  const story = await failedParent(part, ['coupon'])
  await story.retry()
  await story.pass(day)
  expect(await story.summary()).toBe(summary)
})

test('force continues a grandchild that has gone on with its shielded items, and pays each once', async () => {
  const { deploy } = await setUp(inMemory)
  const paid: string[] = []
  let isDown = true
  const { flows, pass } = await deploy({
    async pay(run) {
      const errors: unknown[] = []
      for (const item of ['a', 'b']) {
        try {
          if (item === 'a') await run.sleep('due', day)
          await run.step(item, () => paid.push(item), shielded)
        } catch (error) {
          errors.push(error)
        }
      }
      if (errors.length > 0) throw new AggregateError(errors)
    },
    team: (run) => run.child('pay', 'pay'),
    month: (run) =>
      Promise.all([
        run.child('team', 'team'),
        run.sleep('pause', 1).then(() => isDown && fail('A bug')),
      ]),
  })
  await flows.start('month', 'r')
  await pass(1)
  isDown = false
  await flows.retry('r')
  await expect(flows.result('r')).rejects.toThrow("undone its work in 'b'")
  expect((await flows.describe('r')).afterFailure).toEqual([{ run: 'r/team/pay', name: 'b' }])
  await flows.retry('r', { force: true })
  await pass(day)
  await flows.result('r')
  expect(paid).toEqual(['b', 'a'])
})
