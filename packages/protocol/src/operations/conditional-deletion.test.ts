import { ArgumentError } from '@goethe/core'
import { expect, test } from 'vitest'
import { operations } from './operations.js'

test('no request of DeleteTopic drops a condition', () => {
  expect(() => operations.deleteTopic.request('a', { ifUnused: true })).toThrow(ArgumentError)
})
