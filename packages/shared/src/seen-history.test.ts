import { memoryLog } from '../../client/tests-support/test-server.js'
import { expect, test } from 'vitest'
import { SeenHistory } from './seen-history.js'

test.for([1, 2])('a process remembers an appendAll to %i topics', async (count) => {
  await using log = await memoryLog()
  await using empty = await memoryLog()
  const seen = new SeenHistory()
  const entries = ['a', 'b'].slice(0, count).map((topic) => ({ topic, payloads: 'Faust' }))
  seen.noteReceipts(await log.appendAll(entries))
  expect([await seen.isLackedBy(log), await seen.isLackedBy(empty)]).toEqual([false, true])
})
