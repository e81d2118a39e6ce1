import { expect, test, vi } from 'vitest'
import { HashedQuery } from './hashed-query.js'
import { QueryStarts } from './query-starts.js'

test('the starts no longer apply after release 0.3 has stored them behind its own query', () => {
  const [starts, query, own] = [new QueryStarts(), new HashedQuery(''), { text: '', waitMs: 1 }]
  const stored = [own]
  starts.set(query, 5n)
  starts.addTo(stored, 0n)
  expect(starts.restore(stored)).toEqual([own])
  expect(starts.applies(query, 5n)).toBe(false)
  expect(starts.restore([own, ...stored.filter((other) => other !== own)])).toEqual([own])
  expect(starts.applies(query, 5n)).toBe(true)
})

test('the text of a query is not read again for each event', () => {
  const [starts, query] = [new QueryStarts(), new HashedQuery('')]
  starts.set(query, 5n)
  const get = vi.fn<() => string>(() => '')
  Object.defineProperty(query, 'text', { get })
  expect([5n, 6n].map((id) => starts.applies(query, id))).toEqual([false, true])
  expect(get).not.toHaveBeenCalled()
})
