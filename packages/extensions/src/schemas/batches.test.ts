import { EventLog, runBatches } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { expect, expectTypeOf, test } from 'vitest'
import { z } from 'zod'
import { withSchemas } from './index.js'

test('a batch gets checked events, fails only the invalid one, and leaves a newer version to others', async () => {
  await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
  const Weighed = z.object({ weight: z.number(), unit: z.string().default('kg') })
  const type = 'Weighed'
  await log.append('parcels', [
    { type, data: { weight: 1 } },
    { type, data: { weight: 'heavy' } },
    { type, data: { grams: 3000 }, metadata: { schemaVersion: 2 } },
    { type, data: { weight: 4 } },
  ])
  const options = { maxAttempts: 1, deadLetter: 'failed', maxInFlight: 4, onWarning() {} }
  const worker = withSchemas(log, { Weighed }, { strict: true }).consumer('parcels', 'w', options)
  const handled: unknown[] = []
  // Only the wrapped worker knows that a batch is full with four events.
  const running = runBatches(
    worker,
    (events) => {
      const data = events.flatMap((event) =>
        event.type === type && !event.redacted ? [event.data] : [],
      )
      expectTypeOf(data).toEqualTypeOf<{ weight: number; unit: string }[]>()
      handled.push(...data)
    },
    { waitMs: 1000, onError() {} },
  )
  await worker.idle()
  await worker.close()
  await running
  expect(handled).toEqual([1, 4].map((weight) => ({ weight, unit: 'kg' })))
  expect(await log.cursors({ topic: 'parcels' })).toMatchObject([{ failed: 1, postponed: 1 }])
})
