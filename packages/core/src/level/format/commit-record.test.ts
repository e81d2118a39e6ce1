import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { checking } from '../../../tests-support/seeds.js'
import { type BlockName, decodeCommit, encodeCommit, withoutBlocksOf } from './commit-record.js'

const names: fc.Arbitrary<BlockName[]> = fc.array(
  fc.record({
    topic: fc.constantFrom('a', 'b', 'ab', 'größe', 'x'.repeat(200)),
    lastId: fc.bigInt({ min: 0n, max: 5n }),
  }),
  { maxLength: 20 },
)

it('a commit without some blocks lists all others', async () => {
  await fc.assert(
    fc.property(names, fc.bigInt({ min: 0n, max: 5n }), (all, end) => {
      const left = all.filter((name) => name.lastId >= end)
      const bytes = encodeCommit(all)
      const result = withoutBlocksOf(bytes, (lastId) => lastId < end)
      if (left.length === all.length) expect(result).toBe(bytes)
      else expect(result && decodeCommit(result)).toEqual(left.length === 0 ? undefined : left)
    }),
    checking(500),
  )
})
