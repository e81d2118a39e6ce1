import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { withSchemas } from './with-schemas.js'

let count = 0
const Paid = z.object({ cents: z.number(), number: z.number().default(() => ++count) })
const paid = (cents: number) => ({ type: 'Paid', data: { cents } }) as const
const producer = { id: 'till', sequence: 1 }

test.each([false, true])(
  "with exact: %s, a generated default does not make a producer's retry another event",
  async (exact) => {
    await using stored = await EventLog.open(new MemoryLevel())
    const log = withSchemas(stored, { Paid }, { exact })
    const repeated = { ...(await log.append('a', paid(1), { producer })), repeated: true }
    expect(await log.append('a', paid(1), { producer })).toEqual(repeated)
    expect(await log.appendAll([{ topic: 'a', payloads: paid(1), producer }])).toEqual([repeated])
    await expect(log.append('a', paid(2), { producer })).rejects.toThrow('for other events')
  },
)

test('a retry passes if the stored event has a default, but no digest', async () => {
  await using stored = await EventLog.open(new MemoryLevel())
  await stored.append('a', { type: 'Paid', data: { cents: 1, number: 0 } }, { producer })
  const log = withSchemas(stored, { Paid })
  expect((await log.append('a', paid(1), { producer })).repeated).toBe(true)
})

test('the digest does not depend on a value that the schema drops', async () => {
  await using stored = await EventLog.open(new MemoryLevel())
  const log = withSchemas(stored, { Paid }, { exact: true })
  for (const password of ['one', 'two']) {
    const data = { cents: 1, password }
    await log.append('a', { type: 'Paid', data }, { producer })
  }
  expect(await stored.read('a').toArray()).toHaveLength(1)
})
