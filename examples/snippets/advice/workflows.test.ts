import { inspect } from 'node:util'
import type { EventLog } from 'goethe/core'
import { Projection, levelStore } from 'goethe/projections'
import { type Definitions, type Run, type Workflows, workflows } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { dayMs, follow, printedBy } from './follow.js'

const greet = async (): Promise<string> => 'hello'
const tags = ['user:1']

function define(log: EventLog, definitions: Definitions): Workflows {
  return workflows(log, definitions, {
    watch: ['votes'],
    onError: (error) => console.warn(error),
  })
}

async function drain(flows: Workflows): Promise<void> {
  await using worker = await flows.work()
  await worker.idle()
}

async function runOnce(log: EventLog, main: (run: Run) => Promise<unknown>): Promise<Workflows> {
  const flows = define(log, { main })
  await flows.start('main', 'one', undefined, { tags })
  await drain(flows)
  return flows
}

follow('BUG_IN_STEP', 'describe(id)', async ({ log, follows }) => {
  const user = (follows ? { name: 'Lotte' } : undefined)!
  const flows = await runOnce(log, (run) => run.step('name', () => user.name))
  expect(inspect(await flows.describe('one'), { depth: null }).includes('workflows.test.ts')).toBe(
    !follows,
  )
})

follow('UNDO_FAILING', 'Remove the cause', async ({ log, clock, follows }) => {
  let mayRefund = false
  const flows = define(log, {
    refund: (run) => run.step('refund', () => mayRefund || Promise.reject(new Error('Forbidden'))),
    main: (run) =>
      run.step('charge', greet, { undo: 'refund' }).then(() => run.sleep('rest', dayMs)),
  })
  await flows.start('main', 'one')
  await drain(flows)
  await flows.cancel('one')
  await drain(flows)
  mayRefund = follows
  clock.advance(dayMs)
  await drain(flows)
  expect((await flows.describe('one')).state).toBe(follows ? 'cancelled' : 'waiting')
})

follow('NOT_AWAITED', 'Await it', ({ log, follows }) =>
  runOnce(log, async (run) => {
    async function ship(): Promise<void> {
      for (const task of ['pick', 'pack', 'label', 'send']) await run.step(task, greet)
    }
    const branch = ship()
    for (const task of ['count', 'report']) await run.step(task, greet)
    if (follows) await branch
  }),
)

follow('RUNS_NOT_ERASED', 'erase(tag)', async ({ log, follows }) => {
  const flows = await runOnce(log, greet)
  await log.append('users', { type: 'Joined', tags })
  if (follows) await flows.erase('user:1')
  for (const _ of [1, 2])
    await log.redact('users', { match: { tags }, reason: 'asked', keepTags: [] })
})

follow('OLD_HOLD', "log.cursor('*', 'audit').delete()", async ({ log, clock, follows }) => {
  await log.setHold('*', 'audit', true)
  const flows = await runOnce(log, greet)
  if (follows) await log.cursor('*', 'audit').delete()
  clock.advance(9 * dayMs)
  expect((await flows.sweep({ keepMs: dayMs })).removed > 0).toBe(follows)
})

test('a redaction of one type in one topic leaves the runs without a warning', async () => {
  const printed = await printedBy(async ({ log }) => {
    await runOnce(log, greet)
    await log.append('mails', { type: 'Offer', tags })
    await log.redact('mails', {
      match: { types: ['Offer'], tags },
      reason: 'cancelled',
      keepTags: [],
    })
  })
  expect(printed).toEqual([])
})

test.for([undefined, { types: ['Placed'] }])(
  'a sweep takes nothing from a projection of all topics with the query %j',
  async (match) => {
    const printed = await printedBy(async ({ log, clock }) => {
      const store = levelStore(new MemoryLevel(), 'orders')
      await log.append('orders', { type: 'Placed' })
      const flows = await runOnce(log, greet)
      for (const version of [1, 2]) {
        await using projection = new Projection(log, '*', { store, version, match, apply() {} })
        await projection.catchUp()
        clock.advance(10)
        expect((await flows.sweep({ keepMs: 1 })).removed).toBeGreaterThan(0)
      }
    })
    expect(printed).toEqual([])
  },
)
