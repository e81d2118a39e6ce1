import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { withSchemas } from './with-schemas.js'

test('generated defaults do not make a retry other content', async () => {
  await using stored = await EventLog.open(new MemoryLevel())
  let count = 0
  const log = withSchemas(stored, {
    Paid: z.object({ cents: z.number(), number: z.number().default(() => ++count) }),
  })
  const event = { type: 'Paid', data: { cents: 1 } } as const
  const schedule = [{ key: 's', event, delayMs: 1e9 }]
  const options = { idempotencyKey: 'k', schedule }
  const repeated = { ...(await log.append('a', event, options)), repeated: true }
  expect(await log.append('a', event, options)).toEqual(repeated)
  expect(await stored.append('a', event, options)).toEqual(repeated)
  expect(await log.append('a', [], { idempotencyKey: 'k' })).toEqual(repeated)
  expect(
    await log.appendAll([{ topic: 'a', payloads: event, schedule }], { idempotencyKey: 'k' }),
  ).toEqual([repeated])
  await expect(log.append('a', { ...event, data: { cents: 2 } }, options)).rejects.toThrow(
    'other content',
  )
})

test('an event with its own key and time is stored once, whatever its schema generates', async () => {
  await using stored = await EventLog.open(new MemoryLevel())
  let count = 0
  const log = withSchemas(stored, {
    Paid: z.object({ cents: z.number(), number: z.number().default(() => ++count) }),
  })
  const paid = (cents: number, key = String(cents)) =>
    ({ type: 'Paid', data: { cents }, key, time: new Date(cents) }) as const
  await log.append('a', [paid(1), paid(2)])
  expect((await log.append('a', [paid(2), paid(3)])).count).toBe(1)
  expect((await log.appendAll([{ topic: 'a', payloads: paid(3) }]))[0]!.count).toBe(0)
  expect((await stored.append('a', paid(1))).count).toBe(0)
  await expect(log.append('a', paid(4, '1'))).rejects.toThrow('other content')
  const events = await log.read('a').toArray()
  expect(events.map(({ time }) => time.getTime())).toEqual([1, 2, 3])
})
