import { expect, it } from 'vitest'
import { decodeCursor, encodeCursor, featuresOfCursor, newCursor } from './cursor-entry.js'
import { RecordError, RecordWriter } from './record.js'

const deltas = { count: 3, hash: 2 ** 32 - 1, postponedAt: 9n }

const tagged = (topics: string): RecordWriter =>
  new RecordWriter().id(2n ** 64n - 1n).bytes(encodeCursor(topics, newCursor(topics)))

it.for(['mails', '*'])('a cursor of %s keeps a tagged field, and needs the feature', (topics) => {
  const plain = { ...newCursor(topics), id: 7n, workers: 2 }
  const record = { ...plain, deltas }
  expect(decodeCursor(topics, encodeCursor(topics, record))).toEqual(record)
  expect(featuresOfCursor(topics, record)).toContain('fields')
  expect(featuresOfCursor(topics, plain)).not.toContain('fields')
})

it.for(['mails', '*'])('a reader of %s skips unknown fields and longer ones', (topics) => {
  const longer = new RecordWriter().number(3).number(deltas.hash).id(9n).text('later')
  const writer = tagged(topics).number(900).text('unknown').number(1).bytes(longer.fields())
  const bytes = writer.number(901).text('').seal()
  expect(decodeCursor(topics, bytes)).toEqual({ ...newCursor(topics), deltas })
})

it('a field does not reach into the next one', () => {
  const bytes = tagged('mails').number(1).bytes(Uint8Array.of(3)).number(900).text('x'.repeat(20))
  expect(() => decodeCursor('mails', bytes.seal())).toThrow(RecordError)
})
