import { expect, it } from 'vitest'
import { EventLists } from './event-lists.js'
import { countBefore } from './listed-event.js'

it('a search can go on in a list while earlier events are added and sorted', () => {
  const lists = new EventLists()
  const add = (ms: number, id: bigint): void =>
    lists.add({ topic: 'a', id, ms, bytes: 1, lists: Uint32Array.of(7) })
  add(20, 1n)
  add(30, 2n)
  const searched = lists.get(7)
  add(10, 3n)
  expect(lists.get(7).map(({ ms }) => ms)).toEqual([10, 20, 30])
  expect(searched.slice(0, 2).map(({ ms }) => ms)).toEqual([20, 30])
  expect(countBefore(searched, 40, 0n, 2)).toBe(2)
})
