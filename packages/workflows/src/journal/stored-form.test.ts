import { readFileSync } from 'node:fs'
import type { NewEvent } from '@goethe/core'
import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { awaitPayment, minute, paid, setUp } from '../../tests-support/set-up.js'
import type { Run } from '../index.js'
import { wakeUpTypes, recordTypes } from './stored-form.js'

/** A waiting run in version 1 of the stored form. Later releases must continue it, so this must not change. */
const version1: NewEvent[] = [
  {
    type: 'Started',
    tags: ['run:r', 'about:customer:4'],
    data: { format: 1, workflow: 'order', version: 1, input: 7, tags: ['customer:4'] },
  },
  {
    type: 'Done',
    tags: ['run:r'],
    data: { kind: 'step', name: 'price', attempt: 1, durationMs: 3, value: 12 },
  },
  {
    type: 'Waiting',
    tags: ['run:r', 'wait:order:7'],
    data: {
      name: 'paid',
      kind: 'waitFor',
      match: [{ types: ['Paid'], tags: ['order:7'] }],
      in: ['payments'],
    },
  },
]

const orderFor = (price: number) => async (run: Run, order: number) => [
  await run.step('price', () => price),
  await awaitPayment(run, order),
]

test('a run is stored in version 4', async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, worker } = await deploy({ order: orderFor(12) })
  await flows.start('order', 'r', 7, { tags: ['customer:4'] })
  await worker.idle()
  const events = await log.read('workflows', { match: { tags: ['run:r'] } }).toArray()
  const stored = events.map(({ type, tags, data }) => ({
    type,
    tags,
    data: type === 'Done' ? { ...(data as object), durationMs: 3 } : data,
  }))
  const [start, price, wait] = version1 as (NewEvent & { data: object })[]
  const use = expect.stringMatching(/^use:/u)
  expect(stored).toEqual([
    {
      type: 'Started',
      tags: [...start!.tags!, use],
      data: { ...start!.data, format: 4, baseFormat: 2, uid: expect.any(String) },
    },
    {
      type: 'QuietWoken',
      tags: ['run:r', use],
      data: { name: '', isDue: false, reactions: [{ to: '', began: ['price'], isFixed: true }] },
    },
    {
      type: 'Done',
      tags: ['run:r', use],
      data: { ...price!.data, reactions: [{ to: 'price', began: ['paid'] }] },
    },
    { ...wait, tags: ['run:r', 'awaits:Paid', 'wait:order:7', use] },
  ])
  expect(await log.scheduled('workflows', { key: 'r#paid' })).toMatchObject([
    { type: 'Woken', tags: ['run:r', use], data: { name: 'paid', isDue: true } },
  ])
})

test('a run of version 1 goes on', async () => {
  const { log, deploy } = await setUp(inMemory)
  await log.append('workflows', version1)
  const { flows, worker } = await deploy({ order: orderFor(99) })
  await worker.idle()
  await log.append('payments', paid(7, 'cash'))
  expect(await flows.result('r')).toEqual([12, 'cash'])
})

test('a run of version 1 and its children keep their keys', async () => {
  const { log, deploy } = await setUp(inMemory)
  await log.append('workflows', version1[0]!)
  const ship = (run: Run): Promise<unknown> => run.step('ship', ({ key }) => key)
  const { flows } = await deploy({
    ship,
    order: async (run) => [await ship(run), await run.child('part', ship)],
  })
  expect(await flows.result('r')).toEqual(['r#ship', 'r/part#ship'])
})

test('a worker leaves a run of a later version alone', async () => {
  const { log, deploy, errors } = await setUp(inMemory)
  await log.append('workflows', {
    ...version1[0],
    data: { format: 5, workflow: 'order', version: 1, tags: [] },
  })
  await (await deploy({ order: orderFor(12) })).pass(minute)
  expect(errors.splice(0).map(String)).toEqual([
    expect.stringContaining('lacks format 5 of the journal'),
  ])
  expect(await log.read('workflows', { match: { tags: ['run:r'] } }).toArray()).toHaveLength(1)
})

test('the reference has a row for each wake-up and record', () => {
  const page = readFileSync(
    new URL('../../../../docs/internals/workflow-journal.md', import.meta.url),
    'utf8',
  )
  expect(
    [...wakeUpTypes, ...recordTypes].filter((type) => !page.includes(`\n| \`${type}\` |`)),
  ).toEqual([])
})
