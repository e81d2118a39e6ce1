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
