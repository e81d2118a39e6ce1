import fc from 'fast-check'
import { expect, it } from 'vitest'
import { EventAttributes } from '../api/event-attributes.js'
import { LogEvent } from '../api/log-event.js'
import { checkQuery, isMatch } from '../arguments/event-query.js'
import { outlineReadsMax } from '../limits.js'
import { Block } from './block.js'
import { BlockOutline } from './block-outline.js'
import { encodeEvents } from './block-parts.js'

const labels = ['a', 'ba', 'ü', 'x'.repeat(200)]
const optional = <Value>(value: fc.Arbitrary<Value>) =>
  fc.option(value, { nil: undefined, freq: 2 })
const drafts = fc.array(
  fc.record({
    gap: fc.constantFrom(1n, 1n, 2n, 2n ** 40n),
    size: fc.constantFrom(0, 1, 200, 3000),
    type: optional(fc.constantFrom(...labels)),
    tags: fc.shuffledSubarray(labels),
    metadata: optional(fc.constant('{"by":"Jürgen"}')),
  }),
  { minLength: 1, maxLength: 15 },
)
const terms = optional(fc.subarray(labels, { minLength: 1, maxLength: 2 }))
const queries = fc
  .array(fc.record({ types: terms, tags: terms }), { minLength: 1, maxLength: 2 })
  .map(checkQuery)
  .filter((query) => query !== undefined)

function outlined(events: LogEvent[], isMerged = false) {
  const block = Block.decode('t', encodeEvents(events, { isMerged }))
  return { block, outline: BlockOutline.of(block, (from, to) => block.bytes.slice(from, to)) }
}

const tagged = (size: number) =>
  new LogEvent(1n, 1, 't', new Uint8Array(size), new EventAttributes(undefined, ['a'], undefined))

it('finds the same events as the whole block', () => {
  fc.assert(
    fc.property(drafts, queries, fc.boolean(), (all, query, isMerged) => {
      let id = 100n
      const events = all.map(({ gap, size, type, tags, metadata }, at) => {
        const payload = new Uint8Array(size).fill(65 + at)
        id += isMerged ? gap : 1n
        return new LogEvent(id, 7 + at, 't', payload, new EventAttributes(type, tags, metadata))
      })
      const { block, outline } = outlined(events, isMerged)
      for (const [at, last] of events.entries()) {
        const run = events.slice(block.consecutiveFrom(at), at + 1)
        const expected = run.filter(({ attributes }) => isMatch(query, attributes))
        expect(JSON.stringify(outline!.matching(query, last.id))).toBe(JSON.stringify(expected))
      }
      expect(outline!.matching(query, id + 1n)).toEqual([])
    }),
  )
})

it.for([100, 511, 512, 5000])('returns no event whose byte %i has changed', (at) => {
  const { block, outline } = outlined([tagged(5000)])
  block.bytes[at] = 1
  expect(outline!.matching(checkQuery({ tags: ['a'] })!, 1n)).toBeUndefined()
})

it('takes no copy of a block that has changed', () => {
  const { block, outline } = outlined([tagged(5000)])
  const load = () => outline!.matching(checkQuery({ tags: ['a'] })!, 1n)
  for (let count = 0; count < outlineReadsMax; count++) expect(load()).toHaveLength(1)
  block.bytes[3000] = 1
  expect(outline!.copyIfBusy()).toBe(false)
  expect(load()).toBeUndefined()
})

it('leaves out a block whose offsets do not fit', () => {
  expect(outlined([tagged(2 ** 16)]).outline).toBeUndefined()
})
