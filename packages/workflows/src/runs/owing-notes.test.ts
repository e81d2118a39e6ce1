import type { BasicLogApi } from '@goethe/core'
import { beforeEach, expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { replacing } from '../../tests-support/rival.js'
import { type Deployed, fail, setUp } from '../../tests-support/set-up.js'
import { Till } from '../../tests-support/till.js'
import { type ListRunsOptions, type Run, type Workflows, workflowRuns } from '../index.js'
import { runsPerRead } from '../tuning.js'

let till: Till
let log: BasicLogApi
let deployed: Deployed
let flows: Workflows

beforeEach(async () => {
  till = new Till()
  const bench = await setUp(inMemory)
  const order = (run: Run): Promise<never> => till.pay(run, run.id).then(() => fail('Sold out'))
  const twice = (run: Run): Promise<string> => till.pay(run, 'a').then(() => till.pay(run, 'a'))
  deployed = await bench.deploy({ order, twice, ...till.undos }, { strict: true })
  log = bench.log
  flows = deployed.flows
})

async function owe(id: string, workflow = 'order'): Promise<void> {
  till.refused.add(id)
  await flows.start(workflow, id, undefined, { tags: [`order:${id}`] })
  await deployed.pass(1)
}

async function owing(options?: ListRunsOptions): Promise<string[]> {
  await deployed.pass(1)
  return (await flows.list({ owing: true, ...options })).runs.map(({ id }) => id)
}

test('the filter leaves out undone runs and the undos themselves, and combines with the other filters', async () => {
  await flows.start('order', 'undone')
  await owe('refused')
  await owe('stopped', 'twice')
  expect(await owing()).toEqual(['stopped', 'refused'])
  expect(await owing({ workflow: 'order', state: 'failed' })).toEqual(['refused'])
  expect(await owing({ tag: 'order:stopped' })).toEqual(['stopped'])
  expect(await owing({ state: 'completed' })).toEqual([])
  expect(await flows.counts({ owing: true, workflow: 'twice' })).toMatchObject({ failed: 1 })
  expect(await flows.counts({ owing: false })).toMatchObject({ failed: 4, completed: 1 })
  await expect(owing({ after: 'x' })).rejects.toThrow("'after' must be")
  for (const method of ['list', 'counts'] as const)
    await expect(flows[method]({ owing: 'yes' as never })).rejects.toThrow("'owing' must be")
})

test('pages have each run once, and a count stops at its limit', async () => {
  const ids = Array.from({ length: runsPerRead + 3 }, (_, at) => `r${at}`)
  for (const id of ids.toReversed()) await owe(id)
  const { next: after } = await flows.list({ owing: true, limit: 2 })
  expect([await owing({ limit: 2 }), await owing({ after })]).toEqual([
    ids.slice(0, 2),
    ids.slice(2),
  ])
  expect(await flows.counts({ owing: true, limit: 2 })).toMatchObject({
    failed: 2,
    partial: ['failed'],
  })
})

test.each<[string, () => Promise<unknown>]>([
  ['a successful retry', () => (till.refused.clear(), flows.retry('r'))],
  ['a retry with force', () => flows.retry('r', { force: true })],
  ['a cancellation with force', () => flows.cancel('r', { force: true })],
  ['an erasure', () => flows.erase('order:r')],
  [
    'a redaction',
    () =>
      log.redact('workflows', { match: { tags: ['run:r'] }, reason: 'asked', keepTags: ['run'] }),
  ],
])('a run stays listed through a failed retry and a sweep, until %s', async (_, settle) => {
  await owe('r')
  await flows.retry('r')
  expect(await owing()).toEqual(['r'])
  await flows.sweep({ keepMs: 0 })
  expect(await log.read('workflows', { match: { types: ['Retried'] } }).toArray()).toEqual([])
  await owe('other')
  expect(await owing()).toEqual(['other', 'r'])
  await settle()
  expect(await owing()).toEqual(['other'])
  expect(await flows.counts({ owing: true })).toMatchObject({ failed: 1 })
})

test('a run is listed again if a restore takes its retry back', async () => {
  await owe('r')
  const [last] = await log.read('workflows', { reverse: true, limit: 1 }).toArray()
  let restored = {}
  const runs = workflowRuns(
    replacing(log, { read: (topic, options) => log.read(topic, { ...options, ...restored }) }),
  )
  await flows.cancel('r', { force: true })
  expect(await runs.counts({ owing: true })).toMatchObject({ failed: 0 })
  restored = { to: last!.id + 1n }
  expect(await runs.counts({ owing: true })).toMatchObject({ failed: 1 })
})
