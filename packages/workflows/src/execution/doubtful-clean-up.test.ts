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

const hidden = ["hides that the clean-up 'refund' has failed"]

test.each<[string, string[], string[], Program]>([
  [
    'a finally hides a failed refund',
    ['refund'],
    hidden,
    (the) => withFinally(book(the), () => the.act('count')),
  ],
  ['a catch hides it', ['refund'], hidden, (the) => book(the).catch(() => rest(the))],
  ['allSettled hides it', ['refund'], hidden, (the) => settle([rest(the), book(the)])],
  ['the function throws its error', ['refund'], [], book],
  [
    'a charge succeeds too late',
    ['charge', 'seat'],
    ["'charge' succeeded after"],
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
    ["ran 'refund' in a branch"],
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
    'a release drops a pending step',
    ['charge'],
    ["unfinished shielded step 'charge'"],
    (the) => (the.release ? the.act('ship') : charge(the).then(() => fail('A bug'))),
  ],
])('if %s, with %j down, the worker says %j', async (_, broken, texts, job) => {
  const warnings = warningsWith('GOETHE_NOT_AWAITED')
  const story = await Story.begin({ job, broken })
  await story.release(1)
  story.broken.delete('charge')
  await story.pass(minute)
  await story.cancel()
  expect(warnings).toEqual(texts.map((text) => expect.stringContaining(text)))
})

test('the worker warns if a cancelled run ends only at the limit of operations', async () => {
  const warnings = warningsWith('GOETHE_WORK_AFTER_CANCEL')
  const flood: Program = (the) =>
    Promise.all(Array.from({ length: operationsMax }, () => rest(the)))
  const story = await Story.begin({
    job: (the) => Promise.race([rest(the), rest(the).catch(() => flood(the))]),
  })
  await story.cancel()
  expect(await story.summary()).toBe('cancelled: ')
  expect(warnings).toEqual([expect.stringContaining('has ignored its cancellation')])
})
