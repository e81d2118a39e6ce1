import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { nameBytes } from './names.js'
import { escapeTopic } from './topic-escape.js'

test.each([
  ['https://github.com/cloudevents', 'https%3A//github.com/cloudevents'],
  ['urn:uuid:6e8bc430', 'urn%3Auuid%3A6e8bc430'],
  ['/mycontext/4', '/mycontext/4'],
  ['100 %', '100 %'],
  ['/a%20b', '/a%20b'],
  ['a%3Ab', 'a%253Ab'],
  ['*', '%2A'],
  ['a*', 'a*'],
  ['a\nb', 'a%0Ab'],
])('%j becomes the topic %j', (text, topic) => {
  expect(escapeTopic(text)).toBe(topic)
  expect(nameBytes('topic', topic)).toBeDefined()
})

test('two texts never share a topic', async () => {
  const unescape = (topic: string): string =>
    topic.replaceAll(/%(25|2A|3A|[01][0-9A-F]|7F)/gi, (_escape, code: string) => {
      return String.fromCharCode(Number.parseInt(code, 16))
    })
  const text = fc.string({ unit: fc.constantFrom('%', '2', '5', '3', 'a', 'A', ':', '*', '\n') })
  await fc.assert(
    fc.property(text, (source) => {
      expect(unescape(escapeTopic(source))).toBe(source)
    }),
    { numRuns: 2000 },
  )
})
