import { expect, it } from 'vitest'
import { Random } from '../../../core/tests-support/random.js'
import { comparePostings, postingWords } from '../format/posting.js'
import { sortPostings } from './sort-postings.js'

it.for([0, 1, 2, 3000])('sorts %i postings by their labels and ids', (length) => {
  const random = new Random(length)
  const labels = Array.from({ length: 300 }, () => random.int(0, 2 ** 31 - 1))
  const words = new Uint32Array(length * postingWords)
  const offsets = Int32Array.from({ length }, (_, at) => at * postingWords)
  for (const at of offsets) {
    const label = random.pick(labels) ^ random.pick([0, 1, 2 ** 11, 2 ** 30])
    words.set([label, at, random.int(0, 2)], at)
  }
  const expected = offsets.toSorted((one, other) => comparePostings(words, one, words, other))
  expect(sortPostings(words, offsets)).toEqual(expected)
})
