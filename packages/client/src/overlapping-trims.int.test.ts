/** Each call has its own stream, so the order of two responses does not tell in which order the calls took effect. */
import { expect, test, vi } from 'vitest'
import { TestServer, memoryLog } from '../tests-support/test-server.js'
import { connect } from './index.js'

test('a trim may respond after a later one, and tells what was removed when it took effect', async () => {
  await using log = await memoryLog()
  await log.append('orders', ['Faust', 'Egmont', 'Tasso'])
  const trim = log.trim.bind(log)
  const [emptyEnded, bothEnded] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  // The call that was sent second takes effect first. Both results are ready in one turn, and its result comes first.
  vi.spyOn(log, 'trim')
    .mockImplementationOnce(async (...call) => {
      await emptyEnded.promise
      const result = await trim(...call)
      bothEnded.resolve()
      await bothEnded.promise
      return result
    })
    .mockImplementationOnce(async (...call) => {
      const result = await trim(...call)
      emptyEnded.resolve()
      await bothEnded.promise
      return result
    })
  const server = await TestServer.start(log)
  const responses: unknown[] = []
  try {
    await using client = connect(server.address)
    await client.topics()
    await Promise.all(
      [3, 1].map(async (before) => responses.push(await client.trim('orders', { before }))),
    )
  } finally {
    await server.stop(0)
  }
  expect(responses).toMatchObject([
    { count: 2, throughSequence: 2 },
    { count: 0, throughSequence: 0 },
  ])
})
