/** Follows the advice of each stop, and counts the effects. Release 1 brings a change, and release 2 its correction. */
import { expect, test } from 'vitest'
import { day, minute, withFinally } from '../../../tests-support/set-up.js'
import { type Context, type Plot, type Program, Story } from '../../../tests-support/story.js'
import { operationsMax, runBytesMax } from '../../limits.js'
import type { stops } from './stops.js'

const paid = { tags: ['order:1'] }

const moves = {
  release: (story: Story) => story.release(1),
  correct: (story: Story) => story.release(2),
  rollback: (story: Story) => story.release(0),
  mend: (story: Story) => story.broken.clear(),
  retry: (story: Story) => story.retry(),
  force: (story: Story) => story.retry(true),
  cancel: (story: Story) => story.cancel(),
  minute: (story: Story) => story.pass(minute),
  pay: (story: Story) => story.log.append('payments', paid).then(() => story.pass()),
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

/** A mistake in the code, which a release brings or a retry reaches. The correction of one inside a step keeps that step. */
function mistake(
  says: RegExp,
  wrong: Program,
  { remedy = corrected, keepsStep = false } = {},
): Case[] {
  const job: Program = async (the) => {
    await the.act('charge')
    await rest(the)
    if (the.release < 2 || keepsStep) await wrong(the)
    await the.act('ship')
  }
  const end = `${remedy === corrected ? 'completed' : 'stopped'}: charge ship`
  const part: Program = ({ act }) => act('ship')
  return [
    { job, part, says, remedy, end, cause: released },
    { job, part, says, remedy, end, cause: [...retried, 'day'], broken: ['charge'] },
  ]
}

const refund = ({ act }: Context, name = 'refund'): Promise<unknown> =>
  act(name, { shielded: true, maxAttempts: 2 })
const booking: Program = (the) => withFinally(rest(the), () => refund(the))

/** A plain retry changes nothing. The remedy refunds once, and `force` ends the run without that. */
function cleanUp(given: Omit<Case, 'remedy' | 'end'>): Case[] {
  return [
    { ...given, remedy: retried, end: 'cancelled: refund' },
    {
      ...given,
      cause: [...given.cause, 'retry', 'minute'],
      remedy: retried,
      end: 'cancelled: refund',
    },
    { ...given, remedy: ['force'], end: 'cancelled: ' },
  ]
}

const plainCatch = {
  job: (the: Context) =>
    withFinally(rest(the), () => the.act('refund', { shielded: the.release === 2 })),
  cause: ['cancel', 'retry'] as Move[],
  says: /goes on to 'refund'.*'force'.*cancel the run again/u,
}

/** It takes the cancellation for the failure of an optional operation, and goes on to a wait. */
const catchAll = {
  job: (the: Context) =>
    withFinally(
      rest(the)
        .catch((error: unknown) => (the.release === 2 ? Promise.reject(error) : undefined))
        .then(() => the.run.waitFor('paid', paid)),
      () => refund(the),
    ),
  cause: ['cancel'] as Move[],
  says: /goes on to 'paid'.*throw the cancellation again.*'force'.*cancel the run again/u,
  end: 'cancelled: refund',
}

const forgetful = {
  job: async ({ act, release }: Context) => {
    const payment = act('pay')
    if (release === 2) await payment
  },
  cause: [],
  says: /without awaiting 'pay'.*Await it.*'force'/u,
}

const cases: Record<keyof typeof stops | 'foreignPromise' | 'largeResult', Case[]> = {
  outsideTurn: mistake(
    /inside a step.*Correct that/u,
    ({ run, act, release }) => run.step('outer', () => void (release < 2 && act('ship'))),
    { keepsStep: true },
  ),
  wrongUndo: mistake(/wrong undo.*Correct the code/u, ({ run }) =>
    run.step('ship', () => 1, { undo: 'unknown' }),
  ),
  foreignPromise: mistake(/move that into a step/u, () => new Promise(() => undefined)),
  droppedContinuation: mistake(/return run.continueWith/u, ({ run }) => run.continueWith(1)),
  largeResult: mistake(
    /A retry repeats the step/u,
    ({ run, release }) => run.step('load', () => 'x'.repeat(release < 2 ? runBytesMax : 1)),
    { keepsStep: true },
  ),
  tooManyOperations: mistake(
    /operations.*start a new run/u,
    (the) => Promise.all(Array.from({ length: operationsMax }, () => rest(the))),
    { remedy: ['newRun'] },
  ),
  tooManyBytes: mistake(
    /bytes.*start a new run/u,
    ({ run }) =>
      Promise.all(
        Array.from({ length: 20 }, (_, at) =>
          run.step(`load-${at}`, () => 'x'.repeat(runBytesMax / 20)),
        ),
      ),
    { remedy: ['newRun'] },
  ),
  repeatedName: [
    {
      job: ({ act }) => act('pay', { effect: 'a' }).then(() => act('pay', { effect: 'b' })),
      strict: true,
      cause: [],
      says: /never retried, retry it with 'force'/u,
      remedy: ['force'],
      end: 'completed: a b',
    },
  ],
  otherKind: [
    {
      job: (the) =>
        (the.release === 1 ? the.run.child('pay', 'part') : the.act('pay')).then(() => rest(the)),
      cause: [...released, 'day'],
      says: /stored by step.*old code/u,
      remedy: rolledBack,
      end: 'completed: pay',
    },
  ],
  undecidedPatch: [
    {
      job: ({ run, act, release }) =>
        release === 0
          ? withFinally(act('charge'), () => act('report'))
          : act('charge').then(() => run.patched('audit') && act('audit')),
      broken: ['charge'],
      cause: ['mend', 'release', 'force'],
      says: /the patch 'audit'.*old code/u,
      remedy: rolledBack,
      end: 'completed: report charge',
    },
  ],
  promotedLoser: [
    {
      job: (the) =>
        withFinally(
          Promise.race([the.act('charge'), the.act('quote').then(() => 'void')]).then((action) =>
            the.act(action === 'void' ? action : 'ship'),
          ),
          () => the.act('report'),
        ),
      part: ({ act }) => act('charge').then(() => act('ship')),
      broken: ['charge'],
      cause: ['mend', 'force'],
      says: /would now win.*Cancel the run, and start a new run/u,
      remedy: ['cancel', 'newRun'],
      end: 'cancelled: quote report charge ship',
    },
  ],
  workAfterCancel: [
    { ...plainCatch, remedy: ['force'], end: 'cancelled: refund' },
    { ...plainCatch, remedy: corrected, end: 'cancelled: refund' },
    { ...plainCatch, remedy: ['cancel'], end: 'cancelled: ' },
    { ...catchAll, remedy: [...corrected, 'force'] },
    { ...catchAll, remedy: ['force', 'cancel'] },
    {
      ...plainCatch,
      job: (the) => Promise.all([rest(the), plainCatch.job(the)]),
      remedy: ['force'],
      end: 'cancelled: refund',
    },
  ],
  equalWaits: [
    {
      job: ({ run, act, release }) =>
        Promise.all(
          ['a', 'b'].map((item) =>
            run.waitFor('paid', paid, release === 2 ? { after: 0n } : {}).then(() => act(item)),
          ),
        ),
      cause: [],
      says: /the wait 'paid'.*after: 0n/u,
      remedy: [...corrected, 'pay'],
      end: 'completed: a b',
    },
  ],
  usedEvent: [
    {
      async job({ run, act, release }) {
        const { id } = await run.waitFor('first', paid)
        await act('a')
        await run.waitFor('second', paid, release === 2 ? { after: id } : {})
        await act('b')
      },
      cause: ['pay'],
      says: /'second'.*after: previous.id/u,
      remedy: corrected,
      end: 'waiting: a',
    },
  ],
  notAwaited: [
    { ...forgetful, remedy: corrected, end: 'completed: pay' },
    { ...forgetful, remedy: ['force'], end: 'completed: ' },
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
    ...cleanUp({
      job: (the) => Promise.race([booking(the), rest(the)]),
      broken: ['refund'],
      cause: ['cancel', ...released],
      says: /'refund' has failed.*Declined. Remove the cause.*'force'/u,
    }),
  ],
}

for (const [stop, list] of Object.entries(cases))
  for (const { cause, says, remedy, end, ...plot } of list)
    test(`${stop} after [${cause.join()}] ends well with [${remedy.join()}]`, async () => {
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
