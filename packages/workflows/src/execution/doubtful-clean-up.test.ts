import { expect, test } from 'vitest'
import { day, fail, minute, warningsWith, withFinally } from '../../tests-support/set-up.js'
import { type Program, Story } from '../../tests-support/story.js'
import { operationsMax } from '../limits.js'

const rest: Program = ({ run }) => run.sleep('rest', day)
const book: Program = (the) => withFinally(rest(the), () => the.act('refund', { shielded: true }))
const charge: Program = ({ act }) => act('charge', { shielded: true, maxAttempts: 2 })
const pause: Program = ({ run }) => run.sleep('pause', 1)
const goOn: Program = (the) => the.act('void').then(() => rest(the))

async function settle(branches: Promise<unknown>[]): Promise<void> {
  await Promise.allSettled(branches)
  await Promise.all(branches)
}

const hidden = ["or a cancellation: 'refund'."]
const late = ["after the error: 'charge'."]
const woken = ["ran 'refund' in a branch"]
const shielded = { shielded: true }
const besideSeat =
  (branch: Program): Program =>
  (the) =>
    Promise.all([branch(the), pause(the).then(() => the.act('seat'))])
const afterRace =
  (loser: Program, next = goOn): Program =>
  (the) =>
    Promise.race([loser(the), pause(the)]).then(() => next(the))
const undo: Program = ({ run }) => run.append('undo', 'orders', 'aborted')

test.each<[string, string[], string[], Program]>([
  [
    'a finally hides a failed refund',
    ['refund'],
    hidden,
    (the) => withFinally(book(the), () => the.act('count')),
  ],
  ['a catch handles it', ['refund'], [], (the) => book(the).catch(() => rest(the))],
  ['allSettled hides it', ['refund'], hidden, (the) => settle([rest(the), book(the)])],
  [
    'the error of another branch hides it',
    ['seat', 'ship', 'refund'],
    hidden,
    ({ act }) => Promise.all([act('ship').catch(() => act('refund', shielded)), act('seat')]),
  ],
  [
    'a finally catches the error of its own step',
    ['mail'],
    [],
    (the) => withFinally(rest(the), () => the.act('mail', shielded).catch(String)),
  ],
  ['the function throws its error', ['refund'], [], book],
  [
    'a charge succeeds too late',
    ['charge', 'seat'],
    late,
    (the) => Promise.all([charge(the), the.act('seat')]),
  ],
  [
    'the function awaits that charge',
    ['charge', 'seat'],
    [],
    (the) => settle([charge(the), the.act('seat')]),
  ],
  [
    'an old loser refunds',
    [],
    woken,
    (the) => Promise.race([book(the), pause(the)]).then(() => goOn(the)),
  ],
  [
    'a part of Promise.all refunds',
    [],
    [],
    (the) => Promise.all([book(the), pause(the).then(() => goOn(the))]),
  ],
  [
    'a part of allSettled refunds',
    [],
    [],
    (the) => settle([book(the), pause(the).then(() => goOn(the))]),
  ],
  [
    'the function returns the error of a refund',
    ['ship', 'refund'],
    [],
    ({ act }) => Promise.allSettled([act('ship').catch(() => act('refund', shielded))]),
  ],
  [
    'two steps of a clean-up fail unseen',
    ['refund', 'mail'],
    ["'refund', 'mail'"],
    (the) =>
      withFinally(
        withFinally(book(the), () => the.act('mail', shielded)),
        () => rest(the),
      ),
  ],
  [
    'a fallback replaces the refund',
    ['refund'],
    [],
    (the) => book(the).catch(() => the.act('voucher', shielded)),
  ],
  [
    'the function handles a declined payment',
    ['pay'],
    [],
    ({ act }) => act('pay', shielded).catch(() => act('invoice')),
  ],
  [
    'a late charge follows an earlier error',
    ['coupon', 'charge', 'seat'],
    late,
    (the) => the.act('coupon').catch(() => besideSeat(charge)(the)),
  ],
  [
    'a late charge is a fallback',
    ['wallet', 'charge', 'seat'],
    late,
    besideSeat((the) => the.act('wallet').catch(() => charge(the))),
  ],
  [
    'a late step begins after the error',
    ['charge', 'seat'],
    ["error: 'charge', 'capture'."],
    besideSeat((the) => charge(the).then(() => the.act('capture', shielded))),
  ],
  [
    'a catch runs beside a late charge',
    ['charge', 'seat'],
    late,
    (the) => withFinally(besideSeat(charge)(the), () => the.act('mail', shielded)),
  ],
  [
    'a loser has gone on since the race',
    [],
    woken,
    afterRace((the) =>
      the.run
        .sleep('poll', 10)
        .then(() => the.act('ask'))
        .then(() => book(the)),
    ),
  ],
  ['only a wait follows the race', [], woken, afterRace(book, rest)],
  ['a loser appends', [], ["ran 'undo' in"], afterRace((the) => rest(the).catch(() => undo(the)))],
  [
    'a loser appends and refunds',
    [],
    ["ran 'undo', 'refund' in"],
    afterRace((the) =>
      rest(the)
        .catch(() => undo(the))
        .then(() => the.act('refund', shielded)),
    ),
  ],
  [
    'the catch has moved around the race',
    [],
    [],
    (the) => withFinally(afterRace(rest)(the), () => the.act('refund', shielded)),
  ],
  [
    'the function would await a branch later',
    [],
    ['Any other branch has cleaned up as it should'],
    (the) => Promise.resolve([book(the)]).then(([booking]) => goOn(the).then(() => booking)),
  ],
])('if %s, with %j down, the worker says %j', async (_, broken, texts, job) => {
  const warnings = warningsWith('GOETHE_NOT_AWAITED')
  const story = await Story.begin({ job, broken })
  story.broken.delete('charge')
  await story.pass(1, minute)
  // A second request ends the runs that the first has stopped.
  for (const _request of [1, 2]) await story.cancel()
  expect(warnings).toEqual(texts.map((text) => expect.stringContaining(text)))
})

const giveUp: Program = (the) =>
  the.act('void', { ...shielded, maxAttempts: 2 }).then(() => fail('Too late'))
const bookSlowly: Program = (the) =>
  withFinally(rest(the), () => the.act('void', { ...shielded, maxAttempts: 2 }))

test.each<[string, string, string[], Program]>([
  ['the loser of a race', 'failed: void refund', woken, afterRace(book, giveUp)],
  [
    'a part of a failing Promise.all',
    'failed: void refund',
    [],
    (the) => Promise.all([book(the), giveUp(the)]),
  ],
  [
    'an older branch',
    'cancelled: refund void',
    [],
    (the) =>
      Promise.all([
        bookSlowly(the),
        pause(the)
          .then(() => the.run.step('quote', () => 1))
          .then(() => book(the)),
      ]),
  ],
])(
  'with a slow shielded step, %s cleans up after a cancellation',
  async (_, summary, texts, job) => {
    const warnings = warningsWith('GOETHE_NOT_AWAITED')
    const story = await Story.begin({ job, broken: ['void'] })
    await story.pass(1)
    await story.cancel()
    story.broken.clear()
    await story.pass(minute)
    expect(await story.summary()).toBe(summary)
    expect(warnings).toEqual(texts.map((text) => expect.stringContaining(text)))
  },
)

test('a refund that follows a timeout outlasts the error of another branch', async () => {
  const warnings = warningsWith('GOETHE_NOT_AWAITED')
  const job = besideSeat((the) =>
    pause(the).then(() => the.act('refund', { ...shielded, maxAttempts: 2 })),
  )
  const story = await Story.begin({ job, broken: ['refund', 'seat'] })
  await story.pass(1)
  story.broken.clear()
  await story.pass(minute)
  expect(await story.summary()).toBe('failed: refund')
  expect(warnings).toEqual([expect.stringContaining('harmless for a clean-up')])
})

test('a run that goes on after its cancellation ends at the limit of operations', async () => {
  const flood: Program = (the) =>
    Promise.all(Array.from({ length: operationsMax }, () => rest(the)))
  const story = await Story.begin({
    job: (the) => Promise.race([rest(the), rest(the).catch(() => flood(the))]),
  })
  await story.cancel()
  expect(await story.summary()).toBe('cancelled: ')
})
