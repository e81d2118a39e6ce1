import { expect, test } from 'vitest'
import { orderOf } from './producer-order.js'

const request = (epoch: number, seq: number) => ({ id: 'p', epoch, seq })

test.each([
  ['the first request', undefined, [0, 0], { type: 'next' }],
  ['the first request of a later epoch', undefined, [7, 0], { type: 'next' }],
  ['a first request that is not the first', undefined, [0, 1], { type: 'gap', expected: 0 }],
  ['the next request', [2, 4], [2, 5], { type: 'next' }],
  ['the last request again', [2, 4], [2, 4], { type: 'repeated' }],
  ['an earlier request again', [2, 4], [2, 0], { type: 'repeated' }],
  ['a request too far ahead', [2, 4], [2, 6], { type: 'gap', expected: 5 }],
  ['the next epoch', [2, 4], [3, 0], { type: 'next' }],
  ['an epoch that does not begin with 0', [2, 4], [3, 5], { type: 'late' }],
  ['an epoch that has ended', [2, 4], [1, 5], { type: 'fenced' }],
] as const)('%s', (_title, last, [epoch, seq], order) => {
  const known = last && request(last[0], last[1])
  expect(orderOf(request(epoch, seq), known)).toEqual(order)
})
