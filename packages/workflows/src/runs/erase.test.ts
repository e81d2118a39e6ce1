import { expect, onTestFinished, test, vi } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { fail, minute, setUp } from '../../tests-support/set-up.js'

test("the erasure of a run without 'reuse' warns if it takes another person's run", async () => {
  const warned = vi.spyOn(console, 'warn').mockReturnValue()
  onTestFinished(() => warned.mockRestore())
  const { deploy } = await setUp(inMemory)
  const { flows } = await deploy({ render: () => 1 })
  for (const user of [1, 2]) {
    await flows.run('render', 'own', undefined, { tags: ['user:1'], reuse: 'ended' })
    await flows.run('render', 'shared', undefined, {
      tags: [`user:${user}`],
      ...(user > 1 && { reuse: 'ended' }),
    })
  }
  expect(await flows.erase('user:1')).toBe(2)
  expect(warned.mock.calls.flat()).toEqual([expect.stringContaining("erases run 'shared'")])
})

test.each([
  ['delayed', 0],
  ['waiting', 4],
  ['completed', 8],
])("an erasure spares another person's %s run with the same id", async (_, minutes) => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, pass } = await deploy({
    async echo(run, [name, isLast]: [string, boolean?]) {
      if (!isLast) return run.continueWith([name, true])
      // Its outcome comes after the next run has taken the parent's id.
      await run.sleep('rest', 99 * minute).catch(() => run.sleep('clean-up', minute / 2))
      return name
    },
    async render(run, [name, isLast]: [string, boolean?]) {
      await run.step('load', ({ progress }) => progress(name))
      await run.step('try', () => fail(name), { maxAttempts: 1 }).catch(() => undefined)
      if (!isLast) return run.continueWith([name, true])
      const reply = run.waitFor('reply', { tags: [`user:${name}`] }, { timeoutMs: 5 * minute })
      await Promise.race([run.child('echo', 'echo', [name]), reply])
      return name
    },
  })
  const journalText = async (): Promise<string> => {
    const events = await log.read('workflows').toArray()
    return JSON.stringify(events.map((event) => [event.tags, event.text()]))
  }
  const passMinutes = async (count: number): Promise<void> => {
    for (let passed = 0; passed < count; passed++) await pass(minute)
  }
  await flows.start('render', 'r', ['lotte'], { tags: ['user:lotte'], reuse: 'ended' })
  await passMinutes(5)
  await flows.start('render', 'r', ['albert'], { reuse: 'ended', delayMs: 2 * minute })
  await passMinutes(1 + minutes)

  expect(await flows.erase('user:lotte')).toBe(2)
  expect(await journalText()).not.toContain('lotte')
  await passMinutes(8)
  expect(await flows.result('r')).toBe('albert')
  expect(await flows.describe('r')).not.toHaveProperty('isErased')

  await flows.erase('user:albert')
  expect(await journalText()).not.toContain('albert')
  expect(await flows.describe('r')).toMatchObject({ isErased: true })
})
