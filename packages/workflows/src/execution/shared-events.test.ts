import { expect, onTestFinished, test, vi } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { paid, setUp } from '../../tests-support/set-up.js'
import type { Run } from '../index.js'

async function book(run: Run, name: string): Promise<void> {
  for (const round of [1, 2]) {
    await run.waitFor(name, { tags: ['order:1'] })
    await run.step('book', () => round)
  }
}

test.each([
  [['a', 'a'], ['GOETHE_WAIT_SHARED']],
  [['a', 'b'], []],
])('parallel loops with the waits %j give the warnings %j', async (names, expected) => {
  const warned = vi.spyOn(console, 'warn').mockReturnValue()
  onTestFinished(() => warned.mockRestore())
  const { log, deploy } = await setUp(inMemory)
  const { flows, worker } = await deploy({
    branches: (run) => Promise.all(names.map((name) => book(run, name))),
  })
  await flows.start('branches', 'r')
  for (const amount of [1, 2, 3, 4]) {
    await worker.idle()
    await log.append('payments', paid(1, amount))
  }
  await flows.result('r')
  expect(warned.mock.calls.flat()).toEqual(expected.map((text) => expect.stringContaining(text)))
})
