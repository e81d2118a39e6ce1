import { expect, onTestFinished, test, vi } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { setUp } from '../../tests-support/set-up.js'

test("an erasure warns if it takes another person's run with a reused id", async () => {
  const warned = vi.spyOn(console, 'warn').mockReturnValue()
  onTestFinished(() => warned.mockRestore())
  const { deploy } = await setUp(inMemory)
  const { flows } = await deploy({ render: () => 1 })
  for (const user of [1, 2]) {
    await flows.run('render', 'own', undefined, { tags: ['user:1'], reuse: 'ended' })
    await flows.run('render', 'shared', undefined, { tags: [`user:${user}`], reuse: 'ended' })
  }
  expect(await flows.erase('user:1')).toBe(2)
  expect(warned.mock.calls.flat()).toEqual([expect.stringContaining("erases run 'shared'")])
})
