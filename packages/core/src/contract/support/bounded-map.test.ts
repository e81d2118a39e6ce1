import { expect, test } from 'vitest'
import { BoundedMap } from './bounded-map.js'

test('a full map forgets its oldest key, even if that has a new value', () => {
  const map = new BoundedMap<string, number>(2).set('a', 1).set('b', 2).set('a', 3)
  expect([...map.values()]).toEqual([3, 2])
  expect([...map.set('c', 4).keys()]).toEqual(['b', 'c'])
})

test('a key that was made the newest is forgotten last', () => {
  const map = new BoundedMap<string, number>(2).set('a', 1).set('b', 2)
  map.setNewest('a', 3)
  expect([...map.set('c', 4).keys()]).toEqual(['a', 'c'])
})

test('getOrInsert and getOrInsertComputed keep a known value, and the bound', () => {
  const map = new BoundedMap<string, number>(2)
  expect([map.getOrInsert('a', 1), map.getOrInsert('a', 2)]).toEqual([1, 1])
  expect(map.getOrInsertComputed('bb', (key) => key.length)).toBe(2)
  map.getOrInsert('c', 3)
  expect([...map.keys()]).toEqual(['bb', 'c'])
  map.getOrInsertComputed('d', () => 4)
  expect([...map.keys()]).toEqual(['c', 'd'])
})
