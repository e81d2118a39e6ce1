import { expect, test } from 'vitest'
import { day, fail, minute, withFinally } from '../../../tests-support/set-up.js'
import { type Context, type Program, Story } from '../../../tests-support/story.js'
import { heldMsMax } from '../../limits.js'

const rest: Program = ({ run }) => run.sleep('rest', day)

/** Runs the steps of its release, and rests for a day. */
const steps =
  (...releases: string[][]): Program =>
  async (the) => {
    for (const name of releases[the.release]!) await the.act(name)
    await rest(the)
  }

async function released(job: Program): Promise<Story> {
  const story = await Story.begin({ job })
  await story.release(1)
  await story.pass(day)
  return story
}

const afterBoth =
  (next: Program): Program =>
  (the) =>
    the.act('a').then(() => the.act('b').then(() => next(the)))

test.each<[string, string, Program]>([
  ['renames a step', "the run began 'b', but the code begins 'c'", steps(['a', 'b'], ['a', 'c'])],
  [
    'adds a step',
    "the run began 'rest', but the code begins 'c'",
    steps(['a', 'b'], ['a', 'b', 'c']),
  ],
  ['removes a step', "after 'a', the run began 'b'", steps(['a', 'b'], ['a'])],
  ['moves a step', 'at its start', steps(['a', 'b'], ['b', 'a'])],
  ['repeats a name', "the code begins 'a~2'", steps(['a', 'b'], ['a', 'a', 'b'])],
  [
    'throws',
    'the code throws Error: A bug',
    afterBoth(async (the) => (the.release ? fail('A bug') : rest(the))),
  ],
  [
    'returns',
    "went on with 'rest', but the code returns",
    afterBoth(async (the) => the.release || rest(the)),
  ],
  [
    'throws into a catch that refunds',
    "the code begins 'refund'",
    afterBoth((the) =>
      Promise.resolve()
        .then(() => (the.release ? fail('A bug') : rest(the)))
        .catch(() => the.act('refund')),
    ),
  ],
  [
    'adds a parallel step',
    "the code begins 'c'",
    afterBoth((the) => Promise.all([rest(the), the.release && the.act('c')])),
  ],
  [
    'gives a name to another kind',
    "'rest' was stored by sleep()",
    afterBoth((the) => (the.release ? the.act('rest') : rest(the))),
  ],
])('a release that %s in the past holds the run, until a rollback', async (_, text, job) => {
  const story = await released(job)
  expect(await story.summary()).toBe('held: a b')
  expect(story.reports).toEqual([expect.stringContaining(text)])
  expect((await story.flows.check().next()).value!.stop).toContain(text)
  await story.release(0)
  await story.pass(minute)
  expect(await story.summary()).toBe('completed: a b')
})

test.each<[string, string, Program]>([
  [
    'what follows the wait',
    'a b',
    (the) => steps(['a'], ['a'])(the).then(() => the.release && the.act('b')),
  ],
  [
    'the work of a step',
    'a',
    (the) => the.act('a', { effect: the.release ? 'b' : 'a' }).then(() => rest(the)),
  ],
  [
    'the order of parallel steps',
    'a b',
    (the) =>
      Promise.all((the.release ? ['b', 'a'] : ['a', 'b']).map((name) => the.act(name))).then(() =>
        rest(the),
      ),
  ],
])('a release may change %s', async (_, effects, job) => {
  expect(await (await released(job)).summary()).toBe(`completed: ${effects}`)
})

test('a held run stops after 20 minutes, and a retry with its old code continues it', async () => {
  const story = await released(steps(['pay'], ['charge']))
  await story.pass(heldMsMax - 3 * minute)
  expect(await story.summary()).toBe('held: pay')
  await story.pass(3 * minute)
  expect([await story.summary(), story.reports.length]).toEqual(['stopped: pay', 1])
  await story.release(0)
  await story.retry()
  expect(await story.summary()).toBe('completed: pay')
})

test('a run that only waits is no longer held once a worker fits it', async () => {
  const story = await Story.begin({ job: steps(['pay'], ['charge']) })
  await story.release(1)
  await story.log.append('workflows', { type: 'Woken', tags: ['run:r'], data: { name: '' } })
  await story.pass()
  expect(await story.summary()).toBe('held: pay')
  await story.release(0)
  await story.pass(minute)
  expect(await story.summary()).toBe('waiting: pay')
})

test('a cancellation runs no added step, and cleans up after a rollback', async () => {
  const story = await Story.begin({
    job: (the) => withFinally(steps([], ['fee'])(the), () => the.act('refund', { shielded: true })),
  })
  await story.release(1)
  await story.cancel()
  expect(await story.summary()).toBe('held: ')
  await story.release(0)
  await story.pass(minute)
  expect(await story.summary()).toBe('cancelled: refund')
})

test.each([0, heldMsMax])('after %i ms, force takes the new path once', async (ms) => {
  const job: Program = (the) =>
    steps(['pay'], ['audit', 'pay'], ['fee', 'audit', 'pay'])(the).then(() => rest(the))
  const story = await released(job)
  await story.pass(ms)
  await story.retry(true)
  await story.pass(minute)
  expect(await story.summary()).toBe('waiting: pay audit')
  await story.release(2)
  await story.pass(day)
  expect(await story.summary()).toBe('held: pay audit')
})

test('force is refused where a step could reverse a race', async () => {
  const story = await Story.begin({
    async job(the) {
      const approved = the.run.sleep('approved', minute).then(() => the.release && the.act('audit'))
      const deadline = the.run.sleep('deadline', 2 * minute)
      await the.act(await Promise.race([approved.then(() => 'ship'), deadline.then(() => 'void')]))
      await rest(the)
    },
  })
  await story.pass(minute, minute)
  await story.release(1)
  for (const state of ['held', 'stopped']) {
    await story.pass(day)
    await expect(story.retry(true)).rejects.toThrow('winner of a race')
    expect(await story.summary()).toBe(`${state}: ship`)
  }
})

/** Release 0 pays, release 1 renames that step without a patch, and release 2 with one. */
const renaming: Program = async (the) => {
  const isNew = the.release === 2 ? the.run.patched('rename') : the.release === 1
  await the.act('load')
  await the.act(isNew ? 'charge' : 'pay')
  await rest(the)
  await the.act(the.release === 2 && the.run.patched('rename') ? 'text' : 'mail')
}

test('patched gives each run its own branch, even one that a release without it has started', async () => {
  const story = await Story.begin({ job: renaming })
  for (const release of [1, 2]) {
    await story.release(release)
    await story.flows.start('job', `r${release}`)
    await story.pass(minute)
  }
  expect((await story.flows.check().next()).done).toBe(true)
  story.effects.length = 0
  await story.pass(day - 2 * minute, minute, minute)
  expect([await story.summary(), story.reports]).toEqual(['completed: mail text text', []])
})

test('patched is true for an old run that has not passed its place, and stays so', async () => {
  const story = await released(async (the) => {
    await rest(the)
    if (the.release > 0 && the.run.patched('audit')) await the.act('audit')
    await rest(the)
  })
  await story.pass(day)
  expect(await story.summary()).toBe('completed: audit')
})

test('a version keeps the old path for old runs', async () => {
  const job = (the: Context): Promise<unknown> =>
    steps(['pay'], [the.run.version === 1 ? 'pay' : 'charge'])(the)
  expect(await (await released(job)).summary()).toBe('completed: pay')
})
