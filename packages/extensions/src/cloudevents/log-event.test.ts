import { LogEvent } from '@goethe/core'
import { EventAttributes } from '@goethe/core/internal/api'
import { withTime } from '@goethe/core/internal/format'
import { CloudEvent } from 'cloudevents'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Attributes } from './cloud-event.js'
import { attributesOfHeaders, headersOfAttributes } from './http-headers.js'
import { cloudEventOfJson, jsonOfCloudEvent, withBytes } from './json-format.js'
import { cloudEventOf, newEventOf } from './log-event.js'

const encoder = new TextEncoder()
const bytes = (text: string) => encoder.encode(text)

function logEvent(payload: Uint8Array, type?: string, tags: string[] = [], metadata?: object) {
  const json = metadata && JSON.stringify(metadata)
  const attributes = new EventAttributes(type, tags, json)
  return new LogEvent(1_769_860_800_000_000_001n, 1, 'orders', payload, attributes)
}

const attributesOf = (text: string): Attributes => cloudEventOfJson(text, 'The text').attributes

describe('any event is a valid CloudEvent', () => {
  const label = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 20 })
  const names = fc.constantFrom(
    'id',
    'source',
    'time',
    'datacontenttype',
    'dataschema',
    'userId',
    'a-b',
  )
  const uriPart = fc.constantFrom(
    'a',
    '1',
    ':',
    '/',
    '//',
    '?',
    '#',
    '%',
    '%20',
    '[',
    ']',
    '@',
    ' ',
    '::1',
    '.',
    'ä',
  )
  const uri = fc.array(uriPart, { maxLength: 8 }).map((parts) => parts.join(''))
  const metadata = fc.dictionary(fc.oneof(names, fc.string()), fc.oneof(uri, fc.jsonValue()))
  const payload = fc.oneof(
    fc.uint8Array(),
    fc.json().map(bytes),
    fc.string({ unit: 'binary' }).map(bytes),
  )

  test('in JSON, and its headers mean the same', async () => {
    await fc.assert(
      fc.property(
        payload,
        fc.option(label, { nil: undefined }),
        fc.array(label, { maxLength: 3 }),
        fc.option(metadata, { nil: undefined }),
        (content, type, tags, own) => {
          const event = cloudEventOf(logEvent(content, type, tags, own))
          const json = jsonOfCloudEvent(event)
          expect(json).not.toContain('\n')
          new CloudEvent(JSON.parse(json) as object).validate()
          const { attributes, bytes: data } = withBytes(event)
          expect(Buffer.from(data).equals(content)).toBe(true)
          const read = attributesOfHeaders(headersOfAttributes(attributes), 'The headers')
          const texts = [...attributes].map(([name, value]) => [name, String(value)])
          expect(Object.fromEntries(read)).toEqual(Object.fromEntries(texts))
        },
      ),
    )
  })
})

describe('attributes of a CloudEvent', () => {
  const needed = '"specversion":"1.0","id":"1","source":"/a","type":"t"'

  test('that cannot be a type or a tag stay in the metadata', () => {
    const long = 'x'.repeat(300)
    const text = `{"specversion":"1.0","id":"1","source":"/a","type":"${long}","subject":"${long}"}`
    const event = newEventOf(attributesOf(text), bytes(''))
    expect(event).toMatchObject({ tags: [], metadata: { type: long, subject: long } })
    expect(event).not.toHaveProperty('type')
    const { attributes } = cloudEventOf(logEvent(bytes(''), undefined, [], event.metadata))
    expect([attributes.get('type'), attributes.get('subject')]).toEqual([long, long])
  })

  test('that are null are not set', () => {
    expect(attributesOf(`{${needed},"subject":null,"x":null}`).size).toBe(4)
  })

  test('that break the rules of CloudEvents are kept as text', () => {
    const attributes = attributesOf(
      `{${needed},"userId":12345678901234567890,"o":{"a": 1.0},"b":"\\n"}`,
    )
    expect(Object.fromEntries(attributes)).toMatchObject({
      userid: '12345678901234567890',
      o: '{"a":1.0}',
      b: '"\\n"',
    })
  })
})

test('a payload that is a CloudEvent stays the data of an event with attributes of its own', () => {
  const inner = '{"specversion":"1.0","id":"1","source":"/a","type":"t"}'
  const event = cloudEventOf(logEvent(bytes(inner), 'Received'))
  expect(event.attributes.get('type')).toBe('Received')
  expect(jsonOfCloudEvent(event)).toContain(`"data":${inner}`)
})

test('an event out of order has its own time, unless its payload is a CloudEvent', () => {
  const id = 1_769_860_800_000_000_001n
  const attributes = withTime(undefined, id, Date.parse('2019-05-03'))
  const of = (payload: string) =>
    Object.fromEntries(
      cloudEventOf(new LogEvent(id, 1, 'orders', bytes(payload), attributes)).attributes,
    )
  expect(of('Faust')).toMatchObject({ time: '2019-05-03T00:00:00.000Z' })
  const whole = {
    specversion: '1.0',
    id: '7',
    source: '/shop',
    type: 'Paid',
    time: '2018-01-01T00:00:00Z',
  }
  expect(of(JSON.stringify(whole))).toMatchObject(whole)
})
