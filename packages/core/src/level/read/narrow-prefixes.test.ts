import { expect, it } from 'vitest'
import { keyspaces } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { NarrowPrefixes } from './narrow-prefixes.js'

/** A store whose scans see the topics of their start, and end when the test says so. */
function catalog(names: string[]) {
  const spaces = keyspaces('')
  const scans: (() => void)[] = []
  let writes = 0
  const store = {
    keyspaces: spaces,
    async *scan() {
      const entries = names.map((name) => [spaces.topics.key(name)])
      await new Promise<void>((end) => scans.push(end))
      yield* entries
    },
  }
  const prefixes = new NarrowPrefixes(() => writes)
  return {
    scans,
    change(next: string[]): void {
      names = next
      writes++
    },
    /** Begins a listing, and returns the function that finishes it. */
    begin() {
      const index = scans.length
      const listing = prefixes.known('cart-') ?? prefixes.find(store as unknown as Store, 'cart-')
      return () => {
        scans[index]?.()
        return listing
      }
    },
  }
}

it.each([
  ['begun', ['cart-1', 'cart-2']],
  ['gone', []],
])('the next read knows that a topic has %s during a listing', async (_, names) => {
  const { begin, change, scans } = catalog(['cart-1'])
  const finish = begin()
  change(names)
  expect(await finish()).toEqual(['cart-1'])
  expect([await begin()(), await begin()()]).toEqual([names, names])
  expect(scans).toHaveLength(2)
})

it('a slow listing does not hide the topic that a later one has found', async () => {
  const { begin, change } = catalog([])
  const finishSlow = begin()
  change(['cart-1'])
  expect([await begin()(), await finishSlow(), await begin()()]).toEqual([
    ['cart-1'],
    [],
    ['cart-1'],
  ])
})
