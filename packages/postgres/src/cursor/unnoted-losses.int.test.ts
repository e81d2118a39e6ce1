import type { CursorApi, CursorOptions } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { describe, expect, test } from 'vitest'
import { hasReleasedEngine, released } from '../../tests-support/released-engine.js'
import { useDatabase } from '../../tests-support/test-database.js'

const refusal = { code: 'GOETHE_EVENT_NOT_FOUND' }

describe.skipIf(!hasReleasedEngine)('an overtaken cursor on version 6 of the schema', () => {
  const database = useDatabase()

  describe.each([
    ['one topic', 'orders'],
    ['a list', ['orders', 'refunds']],
    ['a prefix', { prefix: 'ord' }],
  ] as const)('of %s', (_, topics) => {
    /** The log has four orders, and the cursor 'job' has handled the first one. */
    async function setUp() {
      const schema = database.newSchema()
      await database.pool.query(released.schemaSql({ schema }))
      const clock = manualClock()
      const log = await database.open({ schema, createSchema: false, clock })
      const open = (name = 'job', options: CursorOptions = {}): CursorApi =>
        log.cursor(topics, name, options)
      const trim = async (before: number, topic = 'orders'): Promise<void> => {
        clock.advance(1)
        await log.trim(topic, { before })
      }
      await log.append('orders', 'first')
      await drain(open())
      await log.append('orders', ['second', 'third', 'fourth'])
      return { log, clock, open, trim }
    }

    test('rejects each read until a seek accepts the loss', async () => {
      const { open, trim } = await setUp()
      await trim(3)
      await trim(4)
      const cursor = open()
      for (const reader of [cursor, cursor, open()])
        await expect(drain(reader)).rejects.toMatchObject(refusal)
      await cursor.seek({ after: (await cursor.position())!.id })
      expect(await drain(open())).toEqual([4])
    })

    test('rejects if nothing is left, unless it has skipTrimmed', async () => {
      const { open, trim } = await setUp()
      await trim(5)
      await expect(drain(open())).rejects.toMatchObject(refusal)
      expect(await drain(open('job', { skipTrimmed: true }))).toEqual([])
    })

    test('rejects after it has committed an event from before the trim', async () => {
      const { open, trim } = await setUp()
      const cursor = open()
      const [second] = await cursor.read({ limit: 1 }).toArray()
      await trim(4)
      await cursor.commit(second!)
      await expect(drain(cursor)).rejects.toMatchObject(refusal)
    })

    test('goes on if it has lost nothing', async () => {
      const { log, clock, open, trim } = await setUp()
      const reader = open()
      const events = await reader.read({ limit: 2 }).toArray()
      await trim(4)
      await reader.commit(events.at(-1)!)
      await open('moved').seek('start')
      for (const topic of ['views', 'orders/dead-letters']) {
        await log.append(topic, 'other')
        await trim(2, topic)
      }
      for (const cursor of [reader, open('new')]) expect(await drain(cursor)).toEqual([4])
      await log.append('orders', { payload: 'fifth', tags: ['person:1'] })
      clock.advance(1)
      await log.redact('orders', { match: { tags: ['person:1'] }, reason: 'asked' })
      expect(await drain(open('moved'))).toEqual([4, 5])
    })
  })
})

async function drain(cursor: CursorApi): Promise<number[]> {
  const events = await cursor.read().toArray()
  if (events.length > 0) await cursor.commit(events.at(-1)!)
  return events.map(({ sequence }) => sequence)
}
