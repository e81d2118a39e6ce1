import { expect, test } from 'vitest'
import { keyspaces } from '../store/keyspace.js'
import { MatchScan } from './match-scan.js'

// An iterator that stays open holds up every later erasure.
test('a second close reaches an iterator that a read has opened after the first', async () => {
  let isOpen = false
  let begin!: (go: () => void) => void
  const begun = new Promise<() => void>((resolve) => (begin = resolve))
  const blocks = {
    async next() {
      await new Promise<void>(begin)
      isOpen = true
      throw new Error('The iterator is closed')
    },
    close: async () => void (isOpen = false),
  }
  const scan = new MatchScan({
    store: { keyspaces: keyspaces(''), first: async () => undefined },
    search: { following: async () => ({ spans: [{ first: 1n, last: 9n }], next: undefined }) },
    id: 0n,
    reverse: false,
    scan: () => blocks,
  } as never)
  const read = scan.next()
  const go = await begun
  await scan.close()
  go()
  await expect(read).rejects.toThrow('closed')
  await scan.close()
  expect(isOpen).toBe(false)
})
