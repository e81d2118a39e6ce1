import { expect, test } from 'vitest'
import { EventAttributes } from '../api/event-attributes.js'
import { LogEvent } from '../api/log-event.js'
import { originOf, originalOf, originsOf } from '../format/dead-letter-origin.js'
import { redactedEvent, redactionMark } from '../format/redaction-mark.js'
import { withTime } from '../format/timed-attributes.js'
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

test('only the letter of an event out of order names its time, which outlasts a redaction', () => {
  const id = 1_556_841_600_000_000_007n
  const given = { consumer: 'worker', topics: 'scans', attempts: 1, error: undefined }
  const letterOf = (day: string): LogEvent => {
    const event = new LogEvent(
      id,
      1,
      'scans',
      new Uint8Array(1),
      withTime(undefined, id, Date.parse(day)),
    )
    const { attributes } = deadLetterPart(event, 'failed', given)
    return new LogEvent(id + 1n, 1, 'failed', event.payload, attributes![0])
  }
  expect(originOf(letterOf('2019-05-03'))).not.toHaveProperty('time')
  const letter = letterOf('2018-01-01')
  expect(letter.time).toEqual(new Date('2019-05-03'))
  const redacted = redactedEvent(letter, redactionMark(new Date(0), 'asked'), [])!
  for (const one of [letter, redacted])
    expect(originalOf(one)?.time).toEqual(new Date('2018-01-01'))
})
