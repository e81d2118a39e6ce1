import { describe, expect, it } from 'vitest'
import { LoadedStates } from './loaded-states.js'

/** A cache of 1,000 states that counts its loads. */
function counted() {
  const cache = {
    loads: 0,
    states: new LoadedStates<string>(1000, (name) => {
      cache.loads++
      return Promise.resolve(name)
    }),
    /** Uses each of `count` states in turn, and returns how many had to be loaded. */
    async turn(count: number, prefix = ''): Promise<number> {
      const before = cache.loads
      for (let at = 0; at < count; at++) {
        // A commit loads a state, and then uses it several times.
        expect(await cache.states.load(`${prefix}${at}`)).toBe(`${prefix}${at}`)
        cache.states.peek(`${prefix}${at}`)
      }
      return cache.loads - before
    },
  }
  return cache
}

describe('LoadedStates', () => {
  it('keeps all states while there is room', async () => {
    const cache = counted()
    expect(await cache.turn(1000)).toBe(1000)
    expect(await cache.turn(1000)).toBe(0)
  })

  it('keeps most states when a few more are used in turn', async () => {
    const cache = counted()
    for (let turns = 0; turns < 5; turns++) await cache.turn(1100)
    expect(await cache.turn(1100)).toBeLessThan(250)
  })

  it('soon has the states that are used now', async () => {
    const cache = counted()
    for (let turns = 0; turns < 5; turns++) await cache.turn(1000, 'old ')
    for (let turns = 0; turns < 5; turns++) await cache.turn(900, 'new ')
    expect(await cache.turn(900, 'new ')).toBe(0)
  })

  it('keeps a state that is used often while others come and go', async () => {
    const cache = counted()
    let loads = 0
    for (let at = 0; at < 20_000; at++) {
      const before = cache.loads
      await cache.states.load('often')
      loads += cache.loads - before
      await cache.states.load(`once ${at}`)
    }
    expect(loads).toBe(1)
  })

  it('drops nothing while a commit needs its states', async () => {
    const cache = counted()
    cache.states.pin()
    await cache.turn(3000)
    for (let at = 0; at < 3000; at++) expect(cache.states.peek(String(at))).toBe(String(at))
    cache.states.unpin()
    const kept = Array.from({ length: 3000 }, (_, at) => cache.states.peek(String(at)))
    expect(kept.filter((state) => state !== undefined)).toHaveLength(1000)
  })
})

it('keeps a pinned state, whenever an earlier load of it ends', async () => {
  for (let turns = 0; turns < 6; turns++) {
    const states = new LoadedStates(1, (name) => Promise.resolve(name))
    await states.load('other')
    const earlier = states.load('a')
    for (let turn = 0; turn < turns; turn++) await Promise.resolve()
    states.pin()
    await Promise.all([states.load('a'), earlier])
    expect(states.peek('a')).toBe('a')
  }
})
