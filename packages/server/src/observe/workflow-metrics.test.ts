import { manualClock } from '@goethe/core/testing'
import { type Run, workflowRuns, workflows } from '@goethe/workflows'
import { expect, test } from 'vitest'
import { memoryLog } from '../../../client/tests-support/test-server.js'
import { WorkList } from './work-list.js'
import { workMetrics } from './work-metrics.js'

test('failed runs count until their retry, and only callers with the right see their journal', async () => {
  const clock = manualClock()
  await using log = await memoryLog({ clock })
  for (const topic of ['orders', 'mails']) {
    const broken = (): Promise<never> => Promise.reject(new Error('broken'))
    const flows = workflows(log, { broken }, { topic, onFailure: () => undefined })
    await using worker = await flows.work()
    await flows.start('broken', 'r')
    await worker.idle()
    clock.advance(1000)
  }
  await log.append('other', { type: 'Failed', tags: ['run:1'], payload: 'no JSON' })
  await log.cursor('other', 'keeper', { hold: true }).seek('start')
  const list = new WorkList(() => log, clock)
  const scrape = async (sees: boolean): Promise<unknown> =>
    (await workMetrics(await list.get(), () => sees)).match(/^goethe_workflow.*/gmu)
  expect(await scrape(false)).toEqual([
    'goethe_workflow_failed_runs{journal=""} 2',
    'goethe_workflow_last_failure_seconds{journal=""} 1767225601',
    'goethe_workflow_owing_runs{journal=""} 0',
    'goethe_workflow_held_runs{journal=""} 0',
  ])
  await workflowRuns(log, { topic: 'mails' }).retry('r')
  expect(await scrape(true)).toEqual([
    'goethe_workflow_failed_runs{journal="mails"} 0',
    'goethe_workflow_failed_runs{journal="orders"} 1',
    'goethe_workflow_last_failure_seconds{journal="mails"} 0',
    'goethe_workflow_last_failure_seconds{journal="orders"} 1767225600',
    'goethe_workflow_owing_runs{journal="mails"} 0',
    'goethe_workflow_owing_runs{journal="orders"} 0',
    'goethe_workflow_held_runs{journal="mails"} 0',
    'goethe_workflow_held_runs{journal="orders"} 0',
  ])
})

test('a failed refund counts as owed until an operator acts, and an undone run does not', async () => {
  const clock = manualClock()
  await using log = await memoryLog({ clock })
  async function refund({ id }: Run): Promise<void> {
    if (id.startsWith('frozen')) throw new Error('The account is frozen')
  }
  async function order(run: Run): Promise<void> {
    await run.step('charge', () => null, { undo: refund })
    throw new Error('Sold out')
  }
  for (const topic of ['books', 'tickets']) {
    const flows = workflows(log, { order, refund }, { topic, onFailure: () => undefined })
    await using worker = await flows.work()
    for (const id of ['frozen', 'refunded']) await flows.start('order', id)
    await worker.idle()
  }
  const list = new WorkList(() => log, clock)
  const scrape = async (sees: boolean): Promise<unknown> =>
    (await workMetrics(await list.get(), () => sees)).match(/(?<=^goethe_workflow_owing_runs).*/gmu)
  expect(await scrape(false)).toEqual(['{journal=""} 2'])
  await workflowRuns(log, { topic: 'books' }).retry('frozen', { force: true })
  expect(await scrape(true)).toEqual(['{journal="books"} 0', '{journal="tickets"} 1'])
})

test('a run counts as held while the code of the workers does not fit it', async () => {
  const clock = manualClock()
  await using log = await memoryLog({ clock })
  const list = new WorkList(() => log, clock)
  const counts: unknown[] = []
  for (const name of ['rest', 'renamed', 'rest']) {
    const flows = workflows(log, { order: (run) => run.sleep(name, 1000) }, { onError() {} })
    await using worker = await flows.work()
    await flows.start('order', 'r')
    clock.advance(60_000)
    await worker.idle()
    const text = await workMetrics(await list.get(), () => true)
    counts.push(/(?<=^goethe_workflow_held_runs\S+ ).*/mu.exec(text)?.[0])
  }
  expect(counts).toEqual(['0', '1', '0'])
})
