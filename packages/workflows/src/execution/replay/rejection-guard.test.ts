import { expect, onTestFinished, test } from 'vitest'
import { inMemory } from '../../../tests-support/logs.js'
import { day, setUp } from '../../../tests-support/set-up.js'

test("a helper that is never awaited leaves no unhandled rejection, but the function's own mistake does", async () => {
  const unhandled: unknown[] = []
  const listeners = process.listeners('unhandledRejection')
  process
    .removeAllListeners('unhandledRejection')
    .on('unhandledRejection', (error) => unhandled.push(error))
  onTestFinished(() => {
    process.removeAllListeners('unhandledRejection')
    for (const listener of listeners) process.on('unhandledRejection', listener)
  })
  const own = new Error('A bug of the application')
  const { flows, worker } = await (
    await setUp(inMemory)
  ).deploy({
    async trip(run) {
      void run.sleep('wrong#name', day).then(String)
      void run
        .sleep('hotel', day)
        .finally((): unknown => run.step('release', () => 1, { shielded: true }))
      await run.sleep('paid', day).catch(() => void Promise.reject(own))
      await run.step('one', () => 1, { shielded: true })
      await run.step('two', () => 2, { shielded: true })
    },
  })
  await flows.start('trip', 'r')
  await worker.idle()
  await flows.cancel('r')
  await flows.result('r')
  expect(new Set(unhandled)).toEqual(new Set([own]))
})
