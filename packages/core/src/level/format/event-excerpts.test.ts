import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { EventAttributes } from '../../contract/api/event-attributes.js'
import { LogEvent } from '../../contract/api/log-event.js'
import { BlockError } from '../../contract/format/block-error.js'
import { encodeEvents } from '../../contract/format/block-parts.js'
import { Block, checksumOfBlock } from '../../contract/format/block.js'
import { EventWalk } from './event-excerpts.js'

const label = fc.oneof(
  fc.constantFrom('a', 'b', 'ü'),
  fc.string({ minLength: 1, maxLength: 200, size: 'max' }),
)
const content = fc.record({
  type: fc.option(label, { nil: undefined }),
  tags: fc.array(label, { maxLength: 8 }),
  note: fc.option(fc.string({ minLength: 1, maxLength: 300, size: 'max' }), { nil: undefined }),
  payload: fc.uint8Array({ maxLength: 300, size: 'max' }),
  gap: fc.nat(1e9),
})
const blocks = fc
  .tuple(fc.array(content, { minLength: 1, maxLength: 40, size: 'max' }), fc.boolean())
  .map(([contents, isMerged]) => {
    let id = 2n ** 60n
    const events = contents.map(({ type, tags, note, payload, gap }, at) => {
      id += 1n + BigInt(isMerged ? gap : 0)
      const attributes = new EventAttributes(type, tags, note && JSON.stringify({ note }))
      return new LogEvent(id, 2 ** 32 - 3 + at, 'orders', payload, attributes)
    })
    return Block.decode('orders', encodeEvents(events, { isMerged }))
  })

it('an excerpt is a block with the same event, and needs no byte behind it', async () => {
  const [walk, target] = [new EventWalk(), new Uint8Array(10_000)]
  await fc.assert(
    fc.property(blocks, (block) => {
      for (const [index, event] of block.events().entries()) {
        if (event.tags.length === 0) continue
        walk.begin(block.bytes)
        walk.seek(index)
        const checksum = checksumOfBlock(target, walk.write(event.id, 0, target, 0))
        walk.begin(block.bytes.subarray(0, walk.end))
        walk.seek(index)
        const end = walk.write(event.id, checksum, target, 7)
        const excerpt = Block.decode('orders', target.slice(7, end))
        expect(JSON.stringify(excerpt.events())).toBe(JSON.stringify([event]))
      }
    }),
    { numRuns: 30 },
  )
})

it('a walk through changed bytes ends, at worst with a BlockError', async () => {
  const [walk, target] = [new EventWalk(), new Uint8Array(1000)]
  await fc.assert(
    fc.property(blocks, fc.nat(), fc.nat(255), ({ bytes, count }, at, byte) => {
      try {
        walk.begin(bytes.with(at % bytes.length, byte))
        walk.seek(count - 1)
        walk.write(1n, 0, target, 0)
      } catch (error) {
        expect(error).toBeInstanceOf(BlockError)
      }
    }),
    { numRuns: 30 },
  )
})
