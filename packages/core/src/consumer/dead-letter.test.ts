import { expect, test } from 'vitest'
import { textOfError } from './dead-letter.js'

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
