import { GoetheError } from '@goethe/core'
import { expect, test } from 'vitest'
import { goetheError } from './error-details.js'

const path = '/srv/goethe/000004.log'
const system = new Error(`IO error: ${path}: Too many open files`)

test('callers are not told what the system said, and get the rest of the sentence', () => {
  const details = { retryDelayMs: 1000 }
  const message = `The store could not write a commit: ${system.message}. Nothing of it is visible`
  const error = new GoetheError('GOETHE_WRITE_FAILED', message, { cause: system, details })
  expect(goetheError(error)).toMatchObject({
    code: 'GOETHE_WRITE_FAILED',
    message: 'The store could not write a commit. Nothing of it is visible',
    details,
    cause: error,
  })
})

test('what an error quotes of the cause of its cause is left out, too', () => {
  const failed = new Error('Database failed to open', { cause: system })
  const inner = new GoetheError('GOETHE_INVALID_STORE', `Not opened: ${system.message}`, {
    cause: failed,
  })
  const outer = new GoetheError('GOETHE_UNAVAILABLE', inner.message, { cause: inner })
  expect(goetheError(outer).message).toBe('Not opened')
})

test('what is wrong with a request is quoted to its sender', () => {
  const cause = new SyntaxError('Unexpected token /')
  const error = new GoetheError('GOETHE_INVALID_ARGUMENT', `No JSON: ${cause.message}`, { cause })
  expect(goetheError(error)).toBe(error)
})

test('an error that quotes nobody stays as it is', () => {
  const error = new GoetheError('GOETHE_FORBIDDEN', `No right to read '/a/b'`, { cause: system })
  expect(goetheError(error)).toBe(error)
})

test.each(['The directory % was removed', 'The log in % is damaged'])(
  'a sentence stays whole without its path: %s',
  (sentence) => {
    const error = new GoetheError('GOETHE_WRITE_FAILED', sentence.replace('%', '/srv/goethe'))
    expect(goetheError(error).message).toBe(sentence.replace('%', '[path hidden]'))
  },
)

test("the store's own errors name no files", () => {
  const error = new GoetheError('GOETHE_CORRUPT', `${path} is damaged at offset 7`)
  expect(goetheError(error).message).toBe('[path hidden] is damaged at offset 7')
})
