import { expect, test } from 'vitest'
import { checkReference } from './cursor-options.js'

test('a commit takes an event that has come through JSON, but no other text as its id', () => {
  expect(checkReference({ id: '7', sequence: 1 }, 'orders')).toEqual({ id: 7n, sequence: 1 })
  expect(() => checkReference({ id: 'seven', sequence: 1 }, 'orders')).toThrow("'id' must be")
})
