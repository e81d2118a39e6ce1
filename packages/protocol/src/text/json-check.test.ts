import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { countJsonValues } from './json-check.js'

function accepts(read: (text: string) => unknown, text: string): boolean {
  try {
    read(text)
    return true
  } catch (error) {
    if (error instanceof SyntaxError) return false
    throw error
  }
}

it('accepts the same texts as JSON.parse', async () => {
  const piece = fc.constantFrom(
    '',
    '\\u12',
    'true',
    ...'[]{},:"\\ \n\u0000\u00a001-+.eE\ud800'.split(''),
  )
  const property = fc.property(
    fc.json({ maxDepth: 3 }),
    fc.nat(),
    fc.nat(2),
    piece,
    (json, place, cut, added) => {
      const at = place % (json.length + 1)
      const text = json.slice(0, at) + added + json.slice(at + cut)
      expect(accepts(countJsonValues, text)).toBe(accepts(JSON.parse, text))
    },
  )
  await fc.assert(property, { seed: 1, numRuns: 3000 })
})

it('counts values at any depth', () => {
  expect(countJsonValues(' { "a,[" : [1, {}, [ ]], "b": null } ')).toBe(6)
  expect(countJsonValues('['.repeat(100_000) + ']'.repeat(100_000))).toBe(100_000)
})
