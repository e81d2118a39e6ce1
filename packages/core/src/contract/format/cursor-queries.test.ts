import { describe, expect, it } from 'vitest'
import { EventAttributes } from '../api/event-attributes.js'
import { HashedQuery } from '../cursor/hashed-query.js'
import { decodeCursor, encodeCursor, newCursor } from './cursor-entry.js'
import { queriesToStore } from './cursor-queries.js'

describe.each(['jobs', '*'])('the cursor of %s', (topics) => {
  it.each([[undefined], [[{ text: '', waitMs: 5 }]], [[{ text: 'Paid\u0001\u0003', waitMs: 0 }]]])(
    'keeps the number of workers beside the queries %j',
    (queries) => {
      const record = { ...newCursor(topics), queries, workers: 12 }
      expect(decodeCursor(topics, encodeCursor(topics, record))).toEqual(record)
    },
  )
})

it('stores the number of workers as queries that change nothing for a released version', () => {
  const event = new EventAttributes('2', [], undefined)
  const stored = queriesToStore({ workers: 2 })!
  expect(stored.map(({ text, waitMs }) => [new HashedQuery(text).matches(event), waitMs])).toEqual([
    [true, 0],
    [false, 0],
  ])
})
