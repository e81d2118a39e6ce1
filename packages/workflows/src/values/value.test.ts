import { runInNewContext } from 'node:vm'
import { describe, expect, test } from 'vitest'
import { dataOf, payloadOf } from './payload.js'
import { copyOfValue, storableValue } from './value.js'

const at = new Date(5)

function stored(value: unknown): unknown {
  return storableValue('It', value)
}

describe.each<[string, unknown]>([
  ['a date', at],
  ['an invalid date', new Date(NaN)],
  ['a row', { id: 2n ** 70n, 'created.at': at, '': at, note: undefined }],
  ['a list of nothing', [undefined, null]],
  ['numbers that JSON lacks', [NaN, -Infinity]],
  ['a map of sets', new Map([[at, new Set([1n, undefined, null, '1'])]])],
  ['a part of a Buffer', Buffer.from('Werther').subarray(2)],
  ['other bytes', [Uint8Array.of(255), Float32Array.of(0.5), Uint8Array.of(1).buffer]],
  ['reserved keys', { prototype: { ['__proto__']: at }, team: { constructor: 'Lotus' } }],
  ['equal values beside a reserved key', { a: 1n, constructor: 2n, b: 1n, c: [NaN, NaN] }],
  ['JSON that looks encoded', { json: '1', value: '1', types: { values: ['bigint'] } }],
])('%s', (_, value) => {
  test('comes back from the journal as it was', () => {
    expect(stored(value)).toStrictEqual(value)
    expect(copyOfValue(value)).toStrictEqual(value)
    for (const data of [{ input: value }, { value }, { outcome: { value } }]) {
      expect(dataOf(JSON.parse(payloadOf(data)))).toStrictEqual(data)
    }
  })
})

test('plain JSON stays plain, and a reader that ignores the types gets what JSON would give', () => {
  const shared = { a: null }
  expect(payloadOf({ value: stored([shared, shared, -0]) })).toBe(
    '{"value":[{"a":null},{"a":null},0]}',
  )
  expect(payloadOf({ input: undefined })).toBe('{}')
  expect(JSON.parse(payloadOf({ value: { at, note: undefined } }))).toStrictEqual({
    value: { at: '1970-01-01T00:00:00.005Z' },
    types: { values: { at: ['Date'], note: [['custom', 'undefined']] }, v: 1 },
  })
})

test('an instance becomes its toJSON or its own data, whose dates stay dates', () => {
  class Order {
    at = at
    link = new URL('https://example.com/17')
    save = (): void => undefined
    lines = {
      order: this,
      toJSON: (): object => ({ count: 2n }),
    }
  }
  expect(stored(new Order())).toStrictEqual({
    at,
    link: 'https://example.com/17',
    lines: { count: 2n },
  })
})

test('an error in a value keeps its message, and loses its request', () => {
  const error = Object.assign(new Error('No'), { toJSON: () => ({ headers: 'secret' }) })
  expect(stored([error])).toStrictEqual([{ name: 'Error', message: 'No', stack: error.stack }])
})

test('values of another realm keep their types', () => {
  expect(
    stored(runInNewContext('({ all: [new Date(5), new Set([Uint8Array.of(1)])] })')),
  ).toStrictEqual({
    all: [at, new Set([Uint8Array.of(1)])],
  })
})

test('a refusal names the part that cannot be stored', () => {
  const circle: { self?: unknown } = {}
  circle.self = circle
  expect(() => stored(circle)).toThrow('It cannot be stored, because value.self contains itself')
  expect(() => stored({ mails: [Promise.resolve()] })).toThrow('value.mails[0] is a promise')
})

test('the limit counts bytes', () => {
  expect(storableValue('It', 'äö', 6)).toBe('äö')
  expect(() => storableValue('It', 'äöü', 6)).toThrow('at most 6 bytes of JSON, but has 8')
})

test('a response of fetch keeps its status', () => {
  const response = new Response('paid', { status: 201, headers: { 'set-cookie': 'secret' } })
  expect(stored(response)).toStrictEqual({ ok: true, status: 201, statusText: '' })
})
