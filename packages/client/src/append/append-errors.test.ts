import { GoetheError } from '@goethe/core'
import { expect, test } from 'vitest'
import { isProducerForgotten } from './append-errors.js'

test('an append gets another producer only if the server lacks the earlier ones', () => {
  const details = { topic: 'a', expectedSequence: 5 }
  const refusal = new GoetheError('GOETHE_PRODUCER_SEQUENCE', 'Not in turn', { details })
  const isSentAgain = (sequence: number): boolean => {
    const part = { topic: 'a', producer: { id: 'client.0', sequence } }
    return isProducerForgotten({ part, done: () => undefined }, refusal)
  }
  expect([4, 6].map(isSentAgain)).toEqual([false, true])
})
