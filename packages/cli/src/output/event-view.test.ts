import { LogEvent } from '@goethe/core'
import { EventAttributes } from '@goethe/core/internal/api'
import { expect, test } from 'vitest'
import { createColors } from './colors.js'
import { eventFields, eventLine } from './event-view.js'
import { jsonLine } from './json-line.js'

const colors = createColors(false)

/** An event with metadata as a client in another language may have written it. */
const event = new LogEvent(
  0n,
  1,
  'a',
  Buffer.from('{"x":1.0}'),
  new EventAttributes('T\u202e', [], '{"id":1234567890123456789,\n"x": 1}'),
)

test('metadata keeps its digits and stays on one line', () => {
  expect(jsonLine(eventFields(event, 'json'))).toBe(
    '{"topic":"a","id":"0","sequence":1,"time":"1970-01-01T00:00:00.000Z","type":"T\u202e",' +
      '"metadata":{"id":1234567890123456789,"x":1},"payload":{"x":1.0}}\n',
  )
})

test('control characters in attributes are visible text for people', () => {
  expect(eventLine(event, { form: 'auto', withTopic: false, colors })).toBe(
    '1970-01-01T00:00:00.000Z #1 T\\u202e {"x":1.0} metadata {"id":1234567890123456789,"x":1}',
  )
})
