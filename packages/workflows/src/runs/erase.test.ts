import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { fail, minute, paid, setUp } from '../../tests-support/set-up.js'

test.each([
  ['waiting', 60],
  ['completed', 0],
])(
  "the erasure of a run of release 0.13 refuses to take another person's %s run",
  async (state, minutes) => {
    const { log, deploy } = await setUp(inMemory)
    const { flows, worker, pass } = await deploy({
      async render(run, [name, rest]: [string, number]) {
        if (rest > 0) await run.sleep('rest', rest * minute)
        return name
      },
    })
    const data = {
      format: 2,
      workflow: 'render',
      version: 1,
      input: ['lotte', 0],
      tags: ['user:1'],
    }
    await log.append('workflows', { type: 'Started', tags: ['run:r', 'about:user:1'], data })
    expect(await flows.result('r')).toBe('lotte')
    await pass(10 * minute)
    await flows.start('render', 'r', ['albert', minutes], { tags: ['user:2'], reuse: 'ended' })
    await worker.idle()

    await expect(flows.erase('user:1')).rejects.toMatchObject({
      code: 'GOETHE_CONFLICT',
      message: expect.stringMatching(/present run 'r'.*sweep/u),
    })
    expect(await flows.describe('r')).toMatchObject({ state })

    await flows.sweep({ keepMs: 5 * minute })
    await flows.erase('user:1')
    const events = await log.read('workflows').toArray()
    expect(events.map((event) => event.text()).join()).not.toContain('lotte')
    await pass(minutes * minute)
    expect(await flows.result('r')).toBe('albert')
  },
)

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
      await run
        .sleep('rest', 99 * minute)
        .catch(() =>
          run.step('clean-up', ({ attempt }) => attempt > 1 || fail('busy'), { shielded: true }),
        )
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
  await flows.start('render', 'r', ['lotte'], { tags: ['user:lotte'] })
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

test('an erasure takes the names of operations out of the wake-ups too', async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, pass } = await deploy({
    greet: (run) =>
      Promise.all([run.sleep('lotte', minute), run.waitFor('lotte-paid', { tags: ['order:1'] })]),
  })
  await flows.start('greet', 'r', undefined, { tags: ['user:1'] })
  await pass(minute)
  await log.append('payments', paid(1))
  await flows.result('r')
  await flows.erase('user:1')
  const events = await log.read('workflows').toArray()
  expect(events.map((event) => event.text()).join()).not.toContain('lotte')
})
