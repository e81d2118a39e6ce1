import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { streamOf, topicOf } from './stream-topic.js'

test('a topic has the name of its stream, without the characters that topics cannot have', () => {
  expect(topicOf('shopping_cart-17')).toBe('shopping_cart-17')
  expect(topicOf('shopping_cart:17')).toBe('shopping_cart%3A17')
})

test('the name of a stream comes back from its topic, whatever it is', async () => {
  const parts = fc.constantFrom(
    '%',
    ':',
    '*',
    '3A',
    '3a',
    '25',
    '2A',
    '7F',
    '0',
    '1',
    'F',
    '\n',
    'ö',
  )
  const names = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.array(parts).map((all) => all.join('')),
  )
  await fc.assert(
    fc.property(names, (name) => streamOf(topicOf(name)) === name),
    { numRuns: 1000 },
  )
})
