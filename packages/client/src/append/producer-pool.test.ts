import { expect, test } from 'vitest'
import { type NumberedAppend, ProducerPool } from './producer-pool.js'

test.for([
  ['an append', undefined],
  ['an appendAll', [{ topic: 'b', producer: undefined }]],
] as const)('the producer of %s with an unknown outcome is never used again', ([, also]) => {
  const pool = new ProducerPool('client')
  const producers = (['appended', 'refused', 'unknown', 'appended'] as const).map((outcome) => {
    const group: { part: NumberedAppend } = { part: { topic: 'a', producer: undefined, also } }
    pool.assign(group)!(outcome)
    return `${group.part.producer!.id} ${group.part.producer!.sequence}`
  })
  // The server may have the third append, and would take the fourth one for its repetition.
  expect(producers).toEqual(['client.0 1', 'client.0 2', 'client.0 2', 'client.1 1'])
})
