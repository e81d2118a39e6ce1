import { expect, it } from 'vitest'
import { ByteCache } from './byte-cache.js'

it('drops values that were not used for long, once there are too many bytes', () => {
  const cache = new ByteCache(100)
  const value = (name: string) => ({ name })
  for (const name of ['a', 'b', 'c']) cache.set(name, value(name), 30)
  expect(cache.get('a')).toEqual(value('a'))
  cache.set('d', value('d'), 30)
  expect(['a', 'b', 'c', 'd'].filter((name) => cache.get(name))).toEqual(['a', 'c', 'd'])
  expect(cache.bytes).toBe(90)
  cache.set('a', value('new'), 10)
  expect(cache.get('a')).toEqual(value('new'))
  expect(cache.bytes).toBe(70)
  cache.delete('a')
  expect(cache.get('a')).toBeUndefined()
  expect(cache.bytes).toBe(60)
  cache.set('huge', value('huge'), 1000)
  expect(cache.get('huge')).toBeUndefined()
  expect(cache.bytes).toBeLessThanOrEqual(100)
})
