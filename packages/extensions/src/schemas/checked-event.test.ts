import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { reportOf } from '../../../core/tests-support/failure-report.js'
import { withSchemas } from './with-schemas.js'

async function placed(data: object) {
  await using plain = await EventLog.open(new MemoryLevel())
  await plain.append('orders', { type: 'Placed', data })
  const log = withSchemas(plain, {
    Placed: z.object({ item: z.string(), count: z.number().default(1) }),
  })
  return (await log.seek('*', 'end', { match: { types: ['Placed'] } }))!
}

test('toObject has the output of the schema, or throws its error', async () => {
  expect((await placed({ item: 'Faust' })).toObject().data.count).toBe(1)
  const wrong = await placed({ item: 7 })
  expect(() => wrong.toObject()).toThrow('item')
})

test('a failed assertion shows the data', async () => {
  const event = await placed({ item: 'Faust' })
  expect(reportOf(() => expect(event).toMatchObject({ data: { item: 'Egmont' } }))).toContain(
    'Faust',
  )
})
