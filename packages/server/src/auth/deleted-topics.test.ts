import { EventLog } from '@goethe/core'
import { expect, test } from 'vitest'
import { steadyLevel } from '../../../core/tests-support/unsteady-level.js'
import { topicsWithin } from './visible-lists.js'

test('a caller learns only of the deleted topics within its patterns', async () => {
  await using log = await EventLog.open(steadyLevel())
  for (const topic of ['a', 'a-secret', 'b-1', 'c-secret']) {
    await log.append(topic, 'one')
    await log.deleteTopic(topic)
  }
  const patterns = [{ topic: 'a' }, { prefix: 'b-' }, { topic: 'c' }]
  expect(await topicsWithin(log, patterns, { deletedAfter: 0n })).toEqual(['a', 'b-1'])
})
