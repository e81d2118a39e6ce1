import { expect, test } from 'vitest'
import { z } from 'zod'
import { logs } from '../../../emmett/tests-support/logs.js'
import { withSchemas } from './with-schemas.js'

test.each(
  Object.keys(logs).flatMap((kind) => [false, true].map((exact) => [kind, exact] as const)),
)('every way to read %s gives the output of the schema, with exact: %s', async (kind, exact) => {
  await using opened = await logs[kind]!()
  const log = withSchemas(
    opened.log,
    {
      OrderPaid: z.object({ cents: z.number(), at: z.coerce.date() }),
    },
    { exact },
  )
  const data = { cents: 5, at: new Date('2026-01-02T03:04:05Z') }
  await log.appendAll([{ topic: 'orders', payloads: { type: 'OrderPaid', data } }])

  const events = [await log.seek('orders', 'start')]
  for await (const event of log.read('orders')) events.push(event)
  for await (const batch of log.read('*').batches()) events.push(...batch)
  const cursor = log.cursor('orders', 'one')
  for await (const event of cursor.read()) {
    events.push(event)
    await cursor.commit(event)
  }
  for await (const delivery of log.consumer({ prefix: 'ord' }, 'two')) {
    events.push(delivery.event)
    await delivery.ack()
    break
  }
  expect(events.map((event) => event?.data)).toEqual([data, data, data, data, data])
  expect(await cursor.lag()).toBe(0)
})
