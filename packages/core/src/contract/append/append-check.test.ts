import { expect, test } from 'vitest'
import { checkAppend } from './append-check.js'

test.each([{ item: 'Faust' }, [{ item: 'Faust' }]])(
  'the error for the plain object in %j names the field for it',
  (payloads) => {
    expect(() => checkAppend('orders', payloads as never, undefined)).toThrow(
      'to append an object as JSON, write { data: object }',
    )
  },
)

test('the error for a lone surrogate tells where it is', () => {
  expect(() => checkAppend('orders', ['Faust', 'a😀\udc00'], undefined)).toThrow(
    'has a lone surrogate at index 3',
  )
})

test('only the bytes of a single event are copied', () => {
  const bytes = Uint8Array.of(1)
  expect(checkAppend('orders', bytes, undefined).payloads[0]).not.toBe(bytes)
  expect(checkAppend('orders', ['text', bytes], undefined).payloads[1]).toBe(bytes)
})
