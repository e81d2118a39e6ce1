import { expect, test } from 'vitest'
import { memoryLog } from '../../tests-support/test-server.js'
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

test.each([64, 65, 200])(
  'the log recognizes the retry of an appendAll with %i parts for one topic',
  async (length) => {
    await using log = await memoryLog()
    const pool = new ProducerPool('client')
    for (const round of [1, 2]) {
      const [first, ...also] = Array.from({ length }, () => ({ topic: 'a', producer: undefined }))
      const group: { part: NumberedAppend } = { part: { ...first!, also } }
      const done = pool.assign(group)!
      const entries = [group.part, ...group.part.also!].map(({ topic, producer }) => ({
        topic,
        producer,
        payloads: 'x',
      }))
      await log.appendAll(entries)
      expect((await log.appendAll(entries)).every(({ repeated }) => repeated)).toBe(true)
      expect((await log.describe('a')).count).toBe(round * length)
      done('appended')
    }
  },
)
