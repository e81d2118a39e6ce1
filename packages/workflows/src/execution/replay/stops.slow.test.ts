/** Follows the advice of each stop, and counts the effects. Release 1 brings a change, and release 2 its correction. */
import { expect, test } from 'vitest'
import { day, minute, withFinally } from '../../../tests-support/set-up.js'
import { type Context, type Plot, type Program, Story } from '../../../tests-support/story.js'
import { operationsMax, runBytesMax } from '../../limits.js'
import type { stops } from './stops.js'

const moves = {
  release: (story: Story) => story.release(1),
  correct: (story: Story) => story.release(2),
  rollback: (story: Story) => story.release(0),
  mend: (story: Story) => story.broken.clear(),
  retry: (story: Story) => story.retry(),
  force: (story: Story) => story.retry(true),
  cancel: (story: Story) => story.cancel(),
  minute: (story: Story) => story.pass(minute),
  day: (story: Story) => story.pass(day),
  /** The workflow 'part' has the remaining work. */
  newRun: (story: Story) => story.flows.run('part', 'rest'),
}

type Move = keyof typeof moves

interface Case extends Plot {
  readonly cause: Move[]
  readonly says: RegExp
  readonly remedy: Move[]
  readonly end: string
}

const released: Move[] = ['release', 'day']
const retried: Move[] = ['mend', 'retry']
const rolledBack: Move[] = ['rollback', 'retry']
const corrected: Move[] = ['correct', 'retry']
const rest: Program = ({ run }) => run.sleep('rest', day)

/** A mistake in the code, which a release brings or a retry reaches. */
function mistake(says: RegExp, wrong: Program, remedy = corrected): Case[] {
  const job: Program = async (the) => {
    await the.act('charge')
    await rest(the)
    if (the.release < 2) await wrong(the)
    await the.act('ship')
  }
  const end = `${remedy === corrected ? 'completed' : 'stopped'}: charge ship`
  const part: Program = ({ act }) => act('ship')
  return [
    { job, part, says, remedy, end, cause: released },
    { job, part, says, remedy, end, cause: [...retried, 'day'], broken: ['charge'] },
  ]
}

/** The first item fails, so the second takes the name 'ship'. */
const batch = {
  broken: ['charge-a'],
  cause: retried,
  async job({ act }: Context) {
    const charges = ['a', 'b'].map((item) => act(`charge-${item}`).then(() => item))
    for (const result of await Promise.allSettled(charges))
      if (result.status === 'fulfilled') await act('ship', { effect: `ship-${result.value}` })
    await Promise.all(charges)
  },
  part: ({ act }: Context) => act('ship-a'),
  remedy: ['newRun'] as Move[],
  end: 'stopped: charge-b ship-b charge-a ship-a',
}

const mails: Program = async (the) => {
  if (the.release > 0) await the.act(the.release === 1 ? 'mail' : 'greet', { effect: 'welcome' })
  await the.act('charge')
  await the.act('mail', { effect: 'receipt' })
  await rest(the)
}

/** A race that a release would reverse. */
function race(says: RegExp, winner: string, approval: Program, afterwards?: Program): Case {
  const job: Program = async (the) => {
    const approved = the.run.sleep('approved', minute).then(() => approval(the))
    const deadline = the.run.sleep('deadline', day)
    const action = await Promise.race([approved.then(() => 'ship'), deadline.then(() => 'void')])
    if (action === 'ship') await afterwards?.(the)
    await the.act(action)
    await the.run.sleep('rest', 2 * day)
  }
  return {
    job,
    says,
    cause: ['minute', 'day', ...released, 'day'],
    remedy: rolledBack,
    end: `completed: ${winner}`,
  }
}

const reviewIn =
  (release: number): Program =>
  async (the) =>
    the.release === release && the.run.sleep('review', 9 * day)
const refund = ({ act }: Context, name = 'refund'): Promise<unknown> =>
  act(name, { shielded: true, maxAttempts: 2 })
const booking: Program = (the) => withFinally(rest(the), () => refund(the))
const reviewed: Program = (the) => reviewIn(1)(the).then(() => booking(the))

/** A plain retry changes nothing. The remedy refunds once, and `force` ends the run without that. */
function cleanUp(
  given: Omit<Case, 'remedy' | 'end'>,
  remedy = rolledBack,
  state = 'cancelled',
): Case[] {
  return [
    { ...given, remedy, end: `${state}: refund` },
    {
      ...given,
      strict: false,
      cause: [...given.cause, 'retry', 'minute'],
      remedy,
      end: `${state}: refund`,
    },
    { ...given, remedy: ['force'], end: `${state}: ` },
  ]
}

const cases: Record<keyof typeof stops | 'foreignPromise' | 'largeResult', Case[]> = {
  outsideTurn: mistake(/inside a step.*Correct that/u, ({ run, act }) =>
    run.step('outer', () => void act('ship')),
  ),
  wrongUndo: mistake(/wrong undo.*Correct the code/u, ({ run }) =>
    run.step('ship', () => 1, { undo: 'unknown' }),
  ),
  foreignPromise: mistake(/move that into a step/u, () => new Promise(() => undefined)),
  droppedContinuation: mistake(/return run.continueWith/u, ({ run }) => run.continueWith(1)),
  largeResult: mistake(/A retry repeats the step/u, ({ run }) =>
    run.step('load', () => 'x'.repeat(runBytesMax)),
  ),
  tooManyOperations: mistake(
    /operations.*start a new run/u,
    (the) => Promise.all(Array.from({ length: operationsMax }, () => rest(the))),
    ['newRun'],
  ),
  tooManyBytes: mistake(
    /bytes.*start a new run/u,
    ({ run }) =>
      Promise.all(
        Array.from({ length: 20 }, (_, at) =>
          run.step(`load-${at}`, () => 'x'.repeat(runBytesMax / 20)),
        ),
      ),
    ['newRun'],
  ),
  repeatedName: [
    { ...batch, says: /'ship'.*start a new run/u },
    {
      job: async (the) => {
        if (the.release > 0) await the.act(the.release === 1 ? 'pay' : 'fee', { effect: 'fee' })
        await the.act('pay').then(() => rest(the))
      },
      cause: released,
      says: /twice.*rename only that one/u,
      remedy: corrected,
      end: 'completed: pay fee',
    },
    {
      job: ({ act }) => act('pay', { effect: 'a' }).then(() => act('pay', { effect: 'b' })),
      cause: [],
      says: /neither a release nor a retry, retry it with 'force'/u,
      remedy: ['force'],
      end: 'completed: a b',
    },
  ],
  otherKind: [
    {
      job: (the) =>
        (the.release === 1 ? the.run.child('pay', 'part') : the.act('pay')).then(() => rest(the)),
      cause: released,
      says: /the same work.*old code/u,
      remedy: rolledBack,
      end: 'completed: pay',
    },
    {
      job: async ({ run, act, release }) => {
        const charge = act('charge')
        await charge.catch(() => act('mail', { effect: 'sorry' }).then(() => charge))
        await run.child(release === 2 ? 'thank' : 'mail', 'part')
      },
      part: ({ act }) => act('thanks'),
      broken: ['charge'],
      cause: retried,
      says: /'mail'.*start a new run/u,
      remedy: ['newRun'],
      end: 'stopped: sorry charge thanks',
    },
  ],
  reusedName: [
    { ...batch, strict: false, says: /used the name 'ship'.*start a new run/u },
    {
      ...batch,
      strict: false,
      job: async (the) => (
        the.release > 0 && (await the.run.step('audit', () => 1)),
        batch.job(the)
      ),
      cause: ['release', ...retried],
      says: /used the name 'ship'.*start a new run/u,
    },
  ],
  movedCounter: [true, false].map((strict) => ({
    job: mails,
    strict,
    cause: released,
    says: /another counter.*old code/u,
    remedy: rolledBack,
    end: 'completed: charge receipt',
  })),
  ignoredWinner: [race(/went on after 'deadline'.*old code/u, 'void', reviewIn(0))],
  lostToOrder: [race(/began 'void' after a race.*old code/u, 'void', reviewIn(0), reviewIn(1))],
  promotedLoser: [
    race(/could now win.*old code/u, 'ship', reviewIn(1)),
    {
      job: (the) =>
        withFinally(
          Promise.race([
            the.act('charge'),
            the.run.sleep('deadline', minute).then(() => 'void'),
          ]).then((action) => the.act(action === 'void' ? action : 'ship')),
          () => rest(the),
        ),
      part: ({ act }) => act('charge').then(() => act('ship')),
      broken: ['charge'],
      cause: ['minute', 'day', ...retried],
      says: /could now win.*start a new run/u,
      remedy: ['newRun'],
      end: 'stopped: charge ship',
    },
  ],
  lostCancellation: [true, false].map((strict) => ({
    job: (the) => (the.release === 1 ? the.act('ship') : booking(the)),
    strict,
    broken: ['refund'],
    cause: ['cancel', 'mend', ...released],
    says: /as if it was not.*old code/u,
    remedy: rolledBack,
    end: 'cancelled: refund',
  })),
  movedCancellation: cleanUp({
    job: reviewed,
    cause: ['release', 'cancel'],
    says: /cancellation at 'review'.*old code.*'force'/u,
  }),
  lostResumePoint: cleanUp({
    job: reviewed,
    cause: [...released, 'cancel'],
    says: /get back to 'rest'.*old code.*'force'/u,
  }),
  lostShieldedStep: [
    {
      job: (the) => withFinally(rest(the), () => refund(the, `refund-${the.release}`)),
      broken: ['refund-0'],
      cause: ['cancel', 'mend', ...released],
      says: /'refund-0'.*has finished 'refund-1'. If that has replaced.*'force'/u,
      remedy: ['force'],
      end: 'cancelled: refund-1',
    },
    ...cleanUp({
      job: (the) => (the.release === 1 ? rest(the) : booking(the)),
      broken: ['refund'],
      cause: ['cancel', 'cancel', 'mend', ...released],
      says: /shielded step 'refund'.*old code.*'force'/u,
    }),
    ...cleanUp(
      {
        job: (the) => withFinally(the.act('ship'), async () => the.release === 1 || refund(the)),
        broken: ['ship', 'refund'],
        cause: ['mend', ...released],
        says: /shielded step 'refund'.*old code.*'force'/u,
      },
      rolledBack,
      'failed',
    ),
  ],
  failedCleanUp: [
    {
      job: (the) =>
        Promise.all([
          rest(the),
          withFinally(rest(the), () => refund(the).catch(() => refund(the, 'voucher'))),
        ]),
      broken: ['refund'],
      cause: ['cancel', 'minute', 'mend'],
      says: /'refund' has failed.*has finished 'voucher'. If that has replaced.*'force'/u,
      remedy: ['force'],
      end: 'cancelled: voucher',
    },
    {
      job: (the) =>
        withFinally(Promise.all([rest(the), booking(the)]), () =>
          the.act('mail', { shielded: true, maxAttempts: 3 }).catch(String),
        ),
      broken: ['refund', 'mail'],
      cause: ['cancel', 'minute', 'minute'],
      says: /'refund' has failed.*Declined. Remove the cause/u,
      remedy: retried,
      end: 'cancelled: refund',
    },
    ...cleanUp(
      {
        job: (the) => Promise.race([booking(the), rest(the)]),
        broken: ['refund'],
        cause: ['cancel', ...released],
        says: /'refund' has failed.*Declined. Remove the cause.*'force'/u,
      },
      retried,
    ),
  ],
}

for (const [stop, list] of Object.entries(cases))
  for (const { cause, says, remedy, end, ...plot } of list)
    test(`${stop} after [${cause.join()}] ends well with [${remedy.join()}], strict: ${plot.strict ?? true}`, async () => {
      const story = await Story.begin(plot)
      for (const move of cause) await moves[move](story)
      expect((await story.flows.describe('r')).error).toMatchObject({
        name: 'Stopped',
        message: expect.stringMatching(says),
      })
      for (const move of remedy) await moves[move](story)
      await story.pass(minute)
      expect(await story.summary()).toBe(end)
    })
