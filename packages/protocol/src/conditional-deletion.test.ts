import { ArgumentError, GoetheError } from '@goethe/core'
import { expect, test } from 'vitest'
import { type Send, sendOperation } from './operation.js'
import { operationFor, operations } from './operations.js'

test('a follower tells its caller that an earlier leader does not know the conditions', async () => {
  const earlierLeader: Send = async ({ path }) => {
    const message = `This member does not support ${path} for other members: run the same version on all members`
    throw new GoetheError('GOETHE_INVALID_ARGUMENT', message)
  }
  const operation = operationFor('deleteTopic', ['a', { lastId: 1n }])
  const request = operation.request('a', { lastId: 1n })
  await expect(sendOperation(operation, request, earlierLeader, 'The leader')).rejects.toThrow(
    /^The leader runs an earlier version of Goethe.*'lastId'/,
  )
})

test('no request of DeleteTopic drops a condition', () => {
  expect(() => operations.deleteTopic.request('a', { ifUnused: true })).toThrow(ArgumentError)
})
