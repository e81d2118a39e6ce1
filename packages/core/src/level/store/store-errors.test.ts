import { expect, test } from 'vitest'
import { writeFailure } from '../append/write-failure.js'
import { openError, throwReadError } from './store-errors.js'

test('a write to a full IndexedDB says so, and names the remedy', () => {
  const { message } = writeFailure(new DOMException('', 'QuotaExceededError'))
  expect(message).toMatch(/the storage is full.*clear its store/)
})

test('an error without a message appears by its name', () => {
  const cause = new DOMException('', 'UnknownError')
  expect(writeFailure(cause).message).toMatch(/commit: UnknownError.*opened again$/)
  expect(() => throwReadError(cause)).toThrow('read: UnknownError')
  expect(openError(new Error('Not open', { cause }), undefined).message).toContain('UnknownError')
})
