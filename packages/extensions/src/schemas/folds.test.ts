import { EventLog, decide, fold } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, expectTypeOf, test } from 'vitest'
import { z } from 'zod'
import { withTracing } from '../opentelemetry/index.js'
import { withSchemas } from './index.js'

test('a long fold and the other topics of a decision go through the schemas', async () => {
  await using plain = await EventLog.open(new MemoryLevel())
  const log = withTracing(withSchemas(plain, { Paid: z.object({ cents: z.number().default(2) }) }))
  for (const length of [2100, 100])
    await plain.append(
      'ledger',
      Array.from({ length }, () => ({ type: 'Paid', data: {} })),
    )
  const { state } = await fold(log, 'ledger', {
    match: { types: ['Paid'] },
    cache: 'sum',
    initial: () => 0,
    evolve: (sum, event) => (event.redacted ? sum : sum + event.data.cents),
  })
  expectTypeOf(state).toEqualTypeOf<number>()
  expect(state).toBe(4400)
  const write = {
    events: [{ type: 'Paid', data: { cents: 1 } }],
    others: [{ topic: 'fees', events: [{ type: 'Paid', data: { cents: 'one' } }] }],
  } as const
  const none = { initial: () => 0, evolve: () => 0 }
  // @ts-expect-error -- cents is a number
  await expect(decide(log, 'new', none, () => write)).rejects.toThrow('cents')
})
