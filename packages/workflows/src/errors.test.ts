import { expect, test } from 'vitest'
import { errorOf, storedError } from './errors.js'

test('an error keeps its causes and its short plain fields, also when it is thrown again', () => {
  const refused = Object.assign(new Error('refused'), { code: 'ECONNREFUSED', port: 443 })
  const thrown = Object.assign(
    new TypeError('fetch failed', { cause: new AggregateError([refused]) }),
    { status: 503, retryable: true, requestId: 'r-1', page: 'x'.repeat(201) },
  )
  const stored = storedError(thrown)
  expect(stored).toStrictEqual({
    name: 'TypeError',
    message: 'fetch failed',
    stack: thrown.stack,
    status: 503,
    retryable: true,
    requestId: 'r-1',
    cause: {
      name: 'AggregateError',
      message: '',
      cause: { name: 'Error', message: 'refused', code: 'ECONNREFUSED', port: 443 },
    },
  })
  expect(errorOf(stored).cause).toBeInstanceOf(Error)
  expect(storedError(errorOf(stored))).toStrictEqual(stored)
})

test('an error loses its request, its headers and its credentials', () => {
  const details = {
    status: 401,
    config: { data: 'hush' },
    response: { headers: { 'set-cookie': 'hush' } },
    apiKey: 'hush',
    url: 'https://example.com/?key=hush',
    address: 'postgres://lotte:hush@example.com',
  }
  const stored = storedError(Object.assign(new Error('No', { cause: details }), details))
  expect(stored).toMatchObject({ status: 401, cause: { status: 401 } })
  expect(JSON.stringify(stored)).not.toContain('hush')
})

test('a chain of causes ends at a circle, and after four', () => {
  let error = new Error('first')
  error.cause = error
  expect(storedError(error).cause).toBeUndefined()
  for (let count = 0; count < 9; count++) error = new Error('outer', { cause: error })
  expect(JSON.stringify(storedError(error)).match(/"cause"/gu)).toHaveLength(4)
})

test('an error without a name of its own gets that of its class', () => {
  class CardDeclined extends Error {}
  class Stopped extends Error {}
  const errors = [new CardDeclined(), new Stopped(), new Error('Plain'), new RangeError('Own')]
  const names = ['CardDeclined', 'Error', 'Error', 'RangeError']
  expect(errors.map((error) => storedError(errorOf(storedError(error))).name)).toEqual(names)
})
