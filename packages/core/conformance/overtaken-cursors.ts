/** Plain cursors from which a trim takes unhandled events. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { CursorApi, CursorOptions } from '../src/contract/api/cursor-api.js'
import type { LogEvent } from '../src/contract/api/log-event.js'
import type { EventReader } from '../src/contract/api/read-api.js'
import { assert, assertEqual, assertRejects } from './assert.js'
import type { Suite } from './suite.js'
import { assertSound, copyLog, sequences } from './support.js'

const refused = 'GOETHE_EVENT_NOT_FOUND'
const order = { type: 'Placed', tags: ['shop:1'] }
const view = { type: 'Viewed', tags: ['shop:2'] }

const collectors: Record<string, (reader: EventReader) => Promise<LogEvent[]>> = {
  'an array': (reader) => reader.toArray(),
  async 'a loop'(reader) {
    const events: LogEvent[] = []
    for await (const event of reader) events.push(event)
    return events
  },
}

export function overtakenCursorTests({ group, test }: Suite): void {
  for (const [kind, topics, match] of [
    ['one topic', 'orders', undefined],
    ['one topic with a type', 'orders', { types: ['Placed'] }],
    ['a list', ['orders', 'refunds'], undefined],
    ['a prefix with a tag', { prefix: 'ord' }, { tags: ['shop:1'] }],
  ] as const) {
    const open = (log: EventLogApi, options: CursorOptions = {}, name = 'job'): CursorApi =>
      log.cursor(topics, name, { match, ...options })

    /** The cursor handles event 1, and a trim removes the events 2 and 3. */
    const overtake = async (log: EventLogApi, laterCount: number): Promise<void> => {
      await log.append('orders', order)
      await drain(open(log))
      await log.append('orders', Array(2 + laterCount).fill(order))
      await log.trim('orders', { before: 4 })
    }

    group(`overtaken cursor of ${kind}`, () => {
      test('rejects each read until a seek accepts the loss', async ({ log }) => {
        await overtake(log, 1)
        const cursor = open(log)
        const { message } = await assertRejects(refused, drain(cursor))
        assert(message.includes("'job'") && message.includes('skipTrimmed'), message)
        await assertRejects(refused, drain(open(log)))
        assertEqual((await log.cursors())[0]!.lost, undefined)
        await cursor.seek({ after: (await cursor.position())!.id })
        assertEqual(await drain(cursor), [4])
        await assertSound(log)
      })

      test('rejects if nothing is left, or if it has only read an empty topic', async ({ log }) => {
        assertEqual(await drain(open(log, {}, 'early')), [])
        await overtake(log, 0)
        for (const name of ['job', 'early'])
          await assertRejects(refused, drain(open(log, {}, name)))
      })

      test('goes on with skipTrimmed, or from a given position', async ({ log }) => {
        await overtake(log, 2)
        const skipping = open(log, { skipTrimmed: true })
        assertEqual(sequences(await skipping.read({ limit: 1 }).toArray()), [4])
        assertEqual(sequences(await open(log).read({ from: 'start' }).toArray()), [4, 5])
        assertEqual(await drain(open(log)), [4, 5])
      })

      test('goes on if it is new, was moved or has caught up', async ({ log }) => {
        await log.append('orders', [order, order])
        await drain(open(log, {}, 'current'))
        await open(log, {}, 'skipped').seek('end')
        await log.append('orders', order)
        await log.trim('orders', { before: 3 })
        await open(log, {}, 'moved').seek('start')
        for (const name of ['new', 'current', 'skipped', 'moved'])
          assertEqual(await drain(open(log, {}, name)), [3])
        assertEqual(await drain(open(log, { from: '2019-05-03' }, 'dated')), [3])
      })

      test('goes on if it had got the events before the trim', async ({ log }) => {
        await log.append('orders', [order, order, order])
        const cursor = open(log)
        const got: number[] = []
        for await (const event of cursor.read({ follow: true, limit: 4 })) {
          if (got.push(event.sequence) === 1) {
            await log.trim('orders', { before: 4 })
            await log.append('orders', order)
          }
          await cursor.commit(event)
        }
        assertEqual([got, await drain(cursor)], [[1, 2, 3, 4], []])
      })

      test('never skips an event during a read', async ({ log }) => {
        await log.append('orders', order)
        const cursor = open(log)
        const got: number[] = []
        const read = async (): Promise<void> => {
          for await (const event of cursor.read({ follow: true })) {
            await cursor.commit(event)
            if (got.push(event.sequence) === 1) {
              await log.append('orders', [order, order])
              await log.trim('orders', { before: 4 })
              await log.append('orders', order)
            }
            if (event.sequence === 4) return
          }
        }
        // A log may have sent the events before the trim.
        const code = await read().catch((error: { code: string }) => error.code)
        assertEqual([got, code], code === undefined ? [[1, 2, 3, 4], code] : [[1], refused])
      })

      for (const [way, collect] of Object.entries(collectors)) {
        test(`rejects if a trim of everything precedes the first fetch of ${way}`, async ({
          log,
        }) => {
          await log.append('orders', [order, order])
          let isTrimmed = false
          // A new cursor makes this call between its takeover and its first fetch.
          const cursor = Object.assign(open(log), {
            async startsAnew() {
              await log.trim('orders', { before: 'end' })
              isTrimmed = true
              return false
            },
          })
          const got = await collect(cursor.read()).then(
            sequences,
            (error: { code: string }) => error.code,
          )
          assert(isTrimmed, 'The trim has not come during the read')
          // A server may have sent the events with the takeover.
          assertEqual(got, Array.isArray(got) ? [1, 2] : refused)
        })
      }

      for (const before of [2950, 'end'] as const) {
        const title = `never skips an event of a long backlog that is trimmed before ${before}`
        test(title, { cost: 'long' }, async ({ log }) => {
          for (let count = 0; count < 30; count++)
            await log.append('orders', Array(100).fill(order))
          const got: number[] = []
          const read = async (): Promise<void> => {
            for await (const { sequence } of open(log).read())
              if (got.push(sequence) === 1) await log.trim('orders', { before })
          }
          const code = await read().catch((error: { code: string }) => error.code)
          assertEqual([got.at(-1), code], [got.length, got.length === 3000 ? undefined : refused])
        })
      }

      test('still rejects in a restored log', { needs: ['transfer'] }, async (subject) => {
        await overtake(subject.log, 0)
        const copy = (await subject.another()).log
        await copyLog(subject.log, copy)
        await assertRejects(refused, drain(open(copy)))
      })

      if (match === undefined) return

      test('still rejects with a wider query', async ({ log }) => {
        await overtake(log, 1)
        await assertRejects(refused, drain(open(log, { match: [{ types: ['Paid'] }, match] })))
      })

      test('goes on after a trim of other events, also if a seek had no query', async ({ log }) => {
        await log.append('orders', order)
        await drain(open(log))
        await log.cursor(topics, 'moved').seek('end')
        await log.append('orders', [view, view, order])
        await log.trim('orders', { before: 4 })
        for (const name of ['job', 'moved']) {
          assertEqual(sequences(await open(log, {}, name).read().toArray()), [4])
          assertEqual(await drain(open(log, {}, name)), [4])
        }
      })
    })
  }
}

async function drain(cursor: CursorApi): Promise<number[]> {
  const events = await cursor.read().toArray()
  if (events.length > 0) await cursor.commit(events.at(-1)!)
  return sequences(events)
}
