import { expect, test } from 'vitest'
import { EventAttributes } from '../api/event-attributes.js'
import { LogEvent } from '../api/log-event.js'
import { originsOf } from '../format/dead-letter-origin.js'
import { deadLetterPart, textOfError } from './dead-letter.js'

const circular = new Error('again')
circular.cause = circular

test.each([
  [
    'TypeError: failed (caused by Error: refused)',
    new TypeError('failed', { cause: new Error('refused') }),
  ],
  ['AggregateError (caused by Error: one; two)', new AggregateError([new Error('one'), 'two'])],
  [
    '{ status: 402, message: unpaid }',
    { status: 402, message: 'unpaid', request: { token: 'secret' } },
  ],
  ['Error: again (caused by …)', circular],
])('a dead letter says %s', (text, error) => {
  expect(textOfError(error)).toBe(text)
})

test('a letter that goes in a circle keeps its latest origins, and the first of each topic', () => {
  const given = { consumer: 'worker', topics: 'a', attempts: 1, error: 'failed' }
  const metadata = '{"deadLetter":"of the program"}'
  let event = new LogEvent(
    0n,
    0,
    'first',
    new Uint8Array(),
    new EventAttributes(undefined, [], metadata),
  )
  for (let hop = 1; hop <= 100; hop++) {
    const { topic, attributes } = deadLetterPart(event, hop % 2 === 0 ? 'a' : 'b', given)
    event = new LogEvent(BigInt(hop), hop, topic, event.payload, attributes![0])
  }
  const origins = originsOf(event)
  expect(origins.map(({ id }) => Number(id))).toEqual([99, 98, 97, 96, 95, 94, 93, 92, 2, 1, 0])
  expect(origins.at(-1)!.before).toBe('of the program')
})
