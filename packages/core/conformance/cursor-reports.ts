/** What the log tells about a plain cursor: its warnings, its lag and its waiting events. */
import type { CursorApi } from '../src/contract/api/cursor-api.js'
import { dateOf } from '../src/contract/clock.js'
import { assertArgumentError, assertEqual } from './assert.js'
import { printedBy } from './printed-warnings.js'
import type { Suite } from './suite.js'
import { numbered, sequences } from './support.js'

const match = { types: ['Refunded'] }

export function cursorReportTests({ group, test }: Suite): void {
  for (const [kind, topics] of [
    ['one topic', 'orders'],
    ['a list', ['orders', 'refunds']],
    ['a prefix', { prefix: 'ord' }],
  ] as const) {
    group(`cursor of ${kind}`, () => {
      test('lag() leaves a cursor to a reader that has not committed yet', async ({ log }) => {
        await log.append('orders', numbered('o', 2))
        const reader = log.cursor(topics, 'job')
        const [event] = await reader.read().toArray()
        assertEqual(await log.cursor(topics, 'job', { from: 'end' }).lag(), 2)
        await reader.commit(event!)
      })

      test('goes on after its own trims if it has a hold', async ({ log }) => {
        for (const day of '1234')
          for (const topic of ['orders', 'refunds', 'ordinals'])
            await log.append(topic, day, { time: `2019-05-0${day}` })
        for (const topic of ['refunds', 'ordinals']) await log.trim(topic, { before: 4 })
        await log.setHold(topics, 'set', true)
        const cursors = [log.cursor(topics, 'declared', { hold: true }), log.cursor(topics, 'set')]
        const printed = await printedBy(async () => {
          for (const before of [2, 3, 4]) {
            for (const cursor of cursors)
              for await (const event of cursor.read({ limit: 1 })) await cursor.commit(event)
            assertEqual((await log.trim('orders', { before })).count, 1)
          }
        })
        assertEqual(printed, [])
      })

      test('warns beside a cursor of all topics, unless the program says where to continue', async ({
        log,
      }) => {
        const { lastId } = await log.append('orders', 'Faust')
        for (const name of 'abcde') await drain(log.cursor('*', name))
        const anew = ['GOETHE_STARTS_ANEW']
        assertEqual(await warningsOf(log.cursor(topics, 'a')), anew)
        assertEqual(await warningsOf(log.cursor(topics, 'b', { from: 'end' })), anew)
        assertEqual(
          await printedBy(async () => void (await log.cursor(topics, 'c', { from: 'end' }).lag())),
          anew,
        )
        await log.cursor(topics, 'd').seek('start')
        await log.cursor('others', 'f').seek('end')
        const told = log.cursor(topics, 'e', { from: { after: lastId } })
        assertEqual(await warningsOf(log.cursor(topics, 'd'), told, log.cursor(topics, 'f')), [])
      })

      test('refuses a change of its topics, and stores no position', async ({ log }) => {
        await log.append('orders', 'Faust')
        await drain(log.cursor(topics === 'orders' ? ['orders', 'mails'] : 'orders', 'job'))
        await log.append('orders', 'Egmont')
        for (const from of [undefined, 'start', 'end', '-1h'] as const)
          await assertArgumentError(() => drain(log.cursor(topics, 'job', { from })))
        await assertArgumentError(() => log.cursor(topics, 'job', { from: 'end' }).lag())
        assertEqual(await log.cursor(topics, 'job').position(), undefined)
      })

      test('takes other topics once the program says where to continue', async ({ log }) => {
        const { lastId } = await log.append('orders', 'Faust')
        const earlier = (name: string): CursorApi => log.cursor(['orders', 'mails'], name)
        for (const name of ['told', 'deleted', 'moved']) await drain(earlier(name))
        await earlier('unused').read().toArray()
        await log.append('orders', 'Egmont')
        for (const name of ['told', 'deleted'])
          await assertArgumentError(() => drain(log.cursor(topics, name)))
        assertEqual(await drain(log.cursor(topics, 'told', { from: { after: lastId } })), [2])
        assertEqual(await drain(log.cursor(topics, 'told')), [])
        await earlier('deleted').delete()
        await log.cursor(topics, 'moved').seek('start')
        for (const name of ['deleted', 'moved', 'unused', 'other'])
          assertEqual(await drain(log.cursor(topics, name)), [1, 2])
      })

      test("the first lag() stores from: 'end', and fences no reader", async ({ log }) => {
        await log.append('orders', 'old')
        const open = (name: string): CursorApi => log.cursor(topics, name, { from: 'end' })
        const [badge, reader] = [open('badge'), open('job')]
        await Promise.all([badge.lag(), reader.read().toArray(), open('job').lag()])
        const { lastId: id } = await log.append('orders', numbered('o', 2))
        assertEqual([await open('badge').lag(), await drain(open('badge'))], [2, [2, 3]])
        for (const cursor of [badge, reader]) await cursor.commit({ id, sequence: 3 })
      })

      test('lag() stores an old time for a reader without `from`', async ({ log }) => {
        for (const day of '135') await log.append('orders', day, { time: `2019-05-0${day}` })
        for (const [index, from] of ['2019-05-03', new Date('2019-05-03')].entries()) {
          assertEqual(await log.cursor(topics, `billing-${index}`, { from }).lag(), 2)
          assertEqual(await drain(log.cursor(topics, `billing-${index}`)), [2, 3])
        }
      })

      test('lag() stores a start right after the last event', async ({ log }) => {
        for (const lag of [0, 1]) {
          const { lastId: id } = await log.append('orders', 'Faust')
          for (const [index, from] of [{ after: id }, id + 1n].entries())
            assertEqual(await log.cursor(topics, `job-${index}`, { from }).lag(), lag)
        }
      })

      test(
        'lag() stores a start that depends on the present',
        { needs: ['clock', 'inProcess'] },
        async ({ log, clock }) => {
          const lags = (): Promise<number[]> =>
            Promise.all(
              ['now', '-5m', 'now-5m', dateOf(clock.now() - 300_000_000_000n)].map((from, index) =>
                log.cursor(topics, `job-${index}`, { from }).lag(),
              ),
            )
          assertEqual(await lags(), [0, 0, 0, 0])
          await log.append('orders', 'Faust')
          clock.advance(600_000)
          assertEqual(await lags(), [1, 1, 1, 1])
        },
      )

      test(
        'lag() counts from `from` in a log that takes no writes',
        { needs: ['embedded', 'reopen'] },
        async (subject) => {
          const { firstId } = await subject.log.append('orders', numbered('o', 3))
          await subject.reopen({ readOnly: true })
          const cursor = subject.log.cursor(topics, 'job', { from: { after: firstId } })
          assertEqual([await cursor.lag(), await cursor.position()], [2, undefined])
          assertEqual(await subject.log.cursor(topics, 'job', { from: '-5m' }).lag(), 3)
        },
      )

      test('only the events that match wait for it, whichever call has taken it over', async ({
        log,
      }) => {
        const { lastId: id } = await log.append('orders', { type: 'Refunded' })
        await log.append('orders', numbered('o', 5))
        await drain(log.cursor(topics, 'read', { match }))
        await log.cursor(topics, 'seek', { match }).seek({ after: id })
        await log.cursor(topics, 'commit', { match }).commit({ id, sequence: 1 })
        for (const count of [0, 1]) {
          const listed = await log.cursors()
          assertEqual(
            listed.map(({ waiting }) => waiting),
            [count, count, count],
          )
          assertEqual(listed.filter(({ oldestWaitingAt }) => oldestWaitingAt).length, 3 * count)
          const { backlog } = await log.describeConsumer(topics, 'read', { backlog: true })
          assertEqual(backlog!.waiting.length, count)
          await log.append('orders', { type: 'Refunded' })
        }
        await log.cursor(topics, 'commit').read().toArray()
        assertEqual((await log.cursors())[0]!.waiting, 7)
      })
    })
  }
}

async function drain(cursor: CursorApi): Promise<number[]> {
  const events = await cursor.read().toArray()
  if (events.length > 0) await cursor.commit(events.at(-1)!)
  return sequences(events)
}

function warningsOf(...cursors: CursorApi[]): Promise<string[]> {
  return printedBy(async () => {
    for (const cursor of cursors) await drain(cursor)
  })
}
