import { inspect } from 'node:util'
import { expect, expectTypeOf, test } from 'vitest'
import { reportOf } from '../../../tests-support/failure-report.js'
import { withTime } from '../format/timed-attributes.js'
import { EventAttributes } from './event-attributes.js'
import { LogEvent } from './log-event.js'
import type { EventOf } from './read-api.js'
import { WaitingEvent } from './waiting-event.js'

const head = {
  topic: 'orders',
  id: '1556841600000000007',
  sequence: 3,
  time: '2019-05-03T00:00:00.000Z',
}
const attributes = new EventAttributes('Placed', ['order:17'], '{"user":"lotte"}')

function eventOf(payload: string | number[], given?: EventAttributes): LogEvent {
  const bytes =
    typeof payload === 'string' ? new TextEncoder().encode(payload) : new Uint8Array(payload)
  return new LogEvent(BigInt(head.id), 3, 'orders', bytes, given)
}

const placed = eventOf('{"item":"Faust"}', attributes)

test('toObject has the data, and only the fields that the event has', () => {
  expect(placed.toObject()).toStrictEqual({
    ...head,
    type: 'Placed',
    tags: ['order:17'],
    metadata: { user: 'lotte' },
    data: { item: 'Faust' },
  })
  expect(eventOf('').toObject()).toStrictEqual(head)
  expect(eventOf('null').toObject()).toStrictEqual({ ...head, data: null })
})

test('toObject shows a payload that is no JSON as toJSON does', () => {
  expect(eventOf('Faust').toObject()).toStrictEqual({ ...head, payload: 'Faust' })
  expect(eventOf([34, 255, 34]).toObject()).toStrictEqual({ ...head, payloadBase64: 'Iv8i' })
})

test('toObject keeps the types of a typed event', () => {
  const plain = (
    placed as EventOf<{ type: 'Placed'; data: { item: string } } | { type: 'Paid'; data: number }>
  ).toObject()
  expectTypeOf<Extract<typeof plain, { type: 'Paid' }>['data']>().toEqualTypeOf<number>()
  expect(plain.type === 'Placed' && plain.data.item).toBe('Faust')
})

const scheduled = new WaitingEvent({
  topic: 'orders',
  key: 'k',
  at: new Date(0),
  position: '',
  payload: placed.payload,
  attributes,
  unless: undefined,
})

test.each(['toMatchObject', 'toEqual'] as const)(
  'a failed %s shows the type and the data',
  (matcher) => {
    const wanted = { metadata: { user: 'werther' }, data: { item: 'Egmont' } }
    const report = (actual: object, expected: object) =>
      reportOf(() =>
        matcher === 'toEqual'
          ? expect(actual).toEqual(expected)
          : expect(actual).toMatchObject(expected),
      )
    const reports = [
      report([placed], [{ type: 'Paid', tags: [], ...wanted }]),
      report(scheduled, wanted),
    ]
    for (const text of reports) {
      expect(text).toContain('Placed')
      expect(text).toContain('Faust')
    }
  },
)

const late = (day: string): LogEvent =>
  eventOf('7', withTime(attributes, BigInt(head.id), Date.parse(day)))

test('each form of an event out of order has its time, and no hidden tag', () => {
  const event = late('2018-01-01')
  const time = '2018-01-01T00:00:00.000Z'
  expect([event.toJSON(), event.toObject()]).toMatchObject(
    [1, 2].map(() => ({ time, tags: ['order:17'] })),
  )
  expect(inspect(event)).toContain(time)
  const { id, sequence, topic, payload, attributes: cloned } = structuredClone(event)
  expect(cloned?.tags).toEqual(['order:17'])
  expect(new LogEvent(id, sequence, topic, payload, cloned).time).toEqual(new Date(time))
})

test('a comparison tells events by their times, and its report shows them', () => {
  expect(late('2018-01-01')).toEqual(late('2018-01-01'))
  expect(late('2018-01-01')).not.toEqual(late('2018-01-02'))
  const wanted = { time: new Date('2018-01-02') }
  expect(reportOf(() => expect(late('2018-01-01')).toMatchObject(wanted))).toContain('2018-01-01')
})
