import { describe, expect, test } from 'vitest'
import { inMemory } from '../tests-support/logs.js'
import { Gate, fail, paid, setUp } from '../tests-support/set-up.js'
import type { Run, Workflow } from './index.js'

const work = (): number => 1
const times = <Value>(length: number, each: () => Value): Value[] => Array.from({ length }, each)
const foreign = (): Promise<void> => new Promise(() => undefined)

describe('a run fails with a clear error', () => {
  test.each<[string, Workflow, string]>([
    ['for a result with a promise', () => [foreign()], 'The result of a workflow cannot be stored'],
    [
      'for such a result of a step',
      (run) => run.step('now', () => [foreign()]),
      "The result of step 'now' cannot be stored",
    ],
    [
      'for a large result',
      (run) => run.step('file', () => 'x'.repeat(250_000)),
      'at most 250000 bytes',
    ],
    [
      'for a large report',
      (run) => run.step('a', (step) => step.progress('x'.repeat(4000)), { maxAttempts: 1 }),
      'at most 4000 bytes',
    ],
    [
      'for too many operations',
      (run) => Promise.all(times(1001, () => run.step('a', work))),
      'at most 1000 operations',
    ],
    [
      'for too many bytes',
      async (run) => {
        for (;;) await run.step('file', () => 'x'.repeat(200_000))
      },
      'at most 4000000 bytes',
    ],
    ['if it awaits something else', foreign, 'awaits something that is no operation'],
    ['for a name with #', (run) => run.step('a#b', work), "must not contain '#'"],
    ['for a long name', (run) => run.sleep('a'.repeat(81), 1), 'at most 80 bytes'],
    [
      'for a sleep without a number',
      (run) => run.sleep('a', '3d' as never),
      'must be a number of milliseconds',
    ],
    ['for a wait without a tag', (run) => run.waitFor('a', { types: ['Paid'] }), 'each with a tag'],
    [
      'for a misspelt option',
      (run) => run.step('a', work, { retries: 1 } as never),
      "Unknown option 'retries'",
    ],
    ['for a wrong topic', (run) => run.append('a', '', 'text'), 'topic'],
    ['for an event with a key', (run) => run.append('a', 'b', { key: 'k' }), "not have a 'key'"],
    ['for an unknown child', (run) => run.child('a', 'other'), 'must be one of wrong'],
    ['for children without end', (run) => run.child('a'.repeat(70), 'wrong'), 'at most 160 bytes'],
    ['if it throws no error', () => Promise.reject({ status: 4 }), '{"status":4}'],
  ])('%s', async (_title, wrong, message) => {
    const { flows } = await (await setUp(inMemory)).deploy({ wrong })
    await expect(flows.run('wrong', 'r')).rejects.toThrow(message)
  })

  test('for an operation inside a step', async () => {
    const gate = new Gate()
    const { flows } = await (
      await setUp(inMemory)
    ).deploy({
      nested: (run) =>
        run.step('outer', (step) => gate.work(step).then(() => void run.step('inner', work))),
    })
    const result = flows.run('nested', 'r')
    await gate.entered
    gate.open('')
    await expect(result).rejects.toThrow("began 'inner' inside a step")
  })

  test('for a wait without watched topics', async () => {
    const wait = (run: Run): unknown => run.waitFor('a', { tags: ['order:1'] })
    const { flows } = await (await setUp(inMemory)).deploy({ wait }, { watch: [] })
    await expect(flows.run('wait', 'r')).rejects.toThrow("list them in the option 'watch'")
  })
})

test('a refused result stops its run, and neither repeats its step nor reaches a catch', async () => {
  let calls = 0
  const { flows, pass } = await (
    await setUp(inMemory)
  ).deploy({ now: (run) => run.step('a', () => [calls++, foreign()]).catch(String) })
  await flows.start('now', 'r')
  await pass(60_000)
  expect(calls).toBe(1)
  await expect(flows.result('r')).rejects.toMatchObject({ name: 'Stopped' })
})

test('a change of a result does not reach the journal', async () => {
  const { flows } = await (
    await setUp(inMemory)
  ).deploy({
    async change(run) {
      const list = await run.step('list', () => [1])
      list.push(2)
      await run.sleep('replay', 0)
      return list
    },
  })
  expect(await flows.run('change', 'r')).toEqual([1, 2])
})

test('a counter skips the names that the function has used itself', async () => {
  const { flows } = await (
    await setUp(inMemory)
  ).deploy({
    keys: (run) =>
      Promise.all(
        ['a~2', 'a', 'a', 'a~3'].map((name) => run.step(name, ({ key }) => key.split('#')[1])),
      ),
  })
  expect(await flows.run('keys', 'r')).toEqual(['a~2', 'a', 'a~3', 'a~3~2'])
})

test('the longest tags can be waited for and erased', async () => {
  const { log, deploy } = await setUp(inMemory)
  const tags = ['é'.repeat(127)]
  const { flows, worker } = await deploy({
    wait: async (run) => (await run.waitFor('a', { tags })).type,
  })
  await flows.start('wait', 'r')
  await worker.idle()
  await log.append('payments', { ...paid(1), tags })
  expect(await flows.result('r')).toBe('Paid')
  expect(await flows.erase(tags[0]!)).toBe(1)
})

test('wrong arguments are refused before anything is stored', async () => {
  const { log, define } = await setUp(inMemory)
  expect(() => define({ a: 4 as never })).toThrow("The workflow 'a' must be a function")
  expect(() => define({}, { watch: 'payments' as never })).toThrow("'watch' must be an array")
  expect(() => define({}, { watch: ['workflows'] })).toThrow('other than the journal')
  expect(() => define({}, { keepMs: -1 })).toThrow("'keepMs' must be")
  const flows = define({ a: () => fail('never') })
  await expect(flows.start('a', 17 as never)).rejects.toThrow('The id of a run must be a string')
  await expect(flows.start('a', 'r', { at: foreign() })).rejects.toThrow(
    "The input of 'a' cannot be stored",
  )
  await expect(flows.start('a', 'r', 1, { tags: 'a' as never })).rejects.toThrow(
    "'tags' must be an array",
  )
  await expect(flows.work({ concurrency: 0 })).rejects.toThrow("'concurrency' must be")
  await expect(flows.list({ state: 'done' as never })).rejects.toThrow("'state' must be running")
  await expect(flows.list({ after: 'x' })).rejects.toThrow("'after' must be")
  expect(await log.topics()).toEqual([])
})
