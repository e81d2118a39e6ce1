import { inspect } from 'node:util'
import type { EventLog } from 'goethe/core'
import { Projection, levelStore } from 'goethe/projections'
import { type Definitions, type Run, type Workflows, workflows } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { dayMs, follow, printedBy } from './follow.js'

const greet = async (): Promise<string> => 'hello'
const tags = ['user:1']

function define(log: EventLog, definitions: Definitions, topic = 'workflows'): Workflows {
  return workflows(log, definitions, {
    topic,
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

async function serve(log: EventLog, name: string, topic?: string): Promise<AsyncDisposable> {
  const worker = await define(log, { [name]: greet }, topic).work({
    on: { users: () => undefined },
  })
  await worker.idle()
  return worker
}

follow('RUN_ID_TAKEN', "such as 'bill-1'", async ({ log, follows }) => {
  const flows = define(log, { greet, bill: greet })
  await flows.start('greet', '1')
  await flows.start('bill', follows ? 'bill-1' : '1')
})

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
    const step = run.step('greet', greet)
    if (follows) await step
  }),
)

follow('REUSED_RUN_ERASED', "pass 'reuse' also to the first start", async ({ log, follows }) => {
  const flows = define(log, { greet })
  await flows.start('greet', 'one', undefined, { tags, ...(follows && { reuse: 'ended' }) })
  await drain(flows)
  await flows.start('greet', 'one', undefined, { reuse: 'ended' })
  await flows.erase('user:1')
})

follow('TRIGGER_OLD_EVENTS', "from: 'end' to work()", async ({ log, follows }) => {
  await log.append('users', 'old')
  let calls = 0
  await using worker = await define(log, { greet }).work({
    on: { users: () => void calls++ },
    ...(follows && { from: 'end' }),
  })
  await worker.idle()
  expect(calls).toBe(Number(!follows))
})

follow('TRIGGER_SHARED', "the option 'topic'", async ({ log, follows }) => {
  await using _greeter = await serve(log, 'greet')
  await using _biller = await serve(log, 'bill', follows ? 'bills' : undefined)
})

follow('RUNS_NOT_ERASED', 'erase(tag)', async ({ log, follows }) => {
  const flows = await runOnce(log, greet)
  if (follows) await flows.erase('user:1')
  for (const _ of [1, 2]) await log.redact('*', { match: { tags }, reason: 'asked', keepTags: [] })
})

follow('OLD_HOLD', "log.cursor('*', 'audit').delete()", async ({ log, clock, follows }) => {
  await log.setHold('*', 'audit', true)
  const flows = await runOnce(log, greet)
  if (follows) await log.cursor('*', 'audit').delete()
  clock.advance(9 * dayMs)
  expect((await flows.sweep({ keepMs: dayMs })).removed > 0).toBe(follows)
})

follow('REPEATED_NAME', 'Write a name such as `greet-', async ({ log, follows }) => {
  async function main(run: Run): Promise<void> {
    for (const id of [1, 2]) await run.step(follows ? `greet-${id}` : 'greet', greet)
  }
  const flows = workflows(log, { main }, { strict: follows })
  await using _worker = await flows.work()
  await flows.run('main', 'one')
})

for (const [strict, advice] of [
  [false, '{ strict: true }'],
  [true, 'flows.start() in a shielded step'],
] as const)
  follow('WORK_AFTER_CANCEL', advice, async ({ log, follows }) => {
    async function main(run: Run): Promise<void> {
      try {
        await run.sleep('rest', dayMs)
      } finally {
        if (follows) await run.step('undo', () => flows.start('greet', 'undo'), { shielded: true })
        else await run.child('undo', greet)
      }
    }
    const definitions: Definitions = { main, greet }
    const flows = workflows(log, definitions, { strict: strict || follows })
    await flows.start('main', 'one')
    await drain(flows)
    await flows.cancel('one')
    await drain(flows)
    expect(await flows.counts()).toMatchObject({
      cancelled: 1,
      completed: Number(follows || !strict),
    })
  })

follow('EQUAL_WAITS', 'different names', async ({ log, follows }) => {
  await log.append('votes', { type: 'Voted', tags })
  const flows = await runOnce(log, (run) =>
    Promise.all(['a', follows ? 'b' : 'a'].map((name) => run.waitFor(name, { tags }))),
  )
  expect((await flows.describe('one')).state).toBe(follows ? 'completed' : 'waiting')
})

follow('EVENT_BEFORE_REUSE', '{ after: previous?.id ?? 0n }', async ({ log, follows }) => {
  for (const type of ['Yes', 'No']) await log.append('votes', { type, tags })
  await runOnce(log, greet)
  const flows = define(log, {
    async main(run) {
      const votes: { id: bigint; type: string | undefined }[] = []
      while (votes.length < 2)
        votes.push(
          await run.waitFor('vote', { tags }, follows ? { after: votes.at(-1)?.id ?? 0n } : {}),
        )
      return votes.map(({ type }) => type)
    },
  })
  await flows.start('main', 'one', undefined, { reuse: 'ended' })
  await drain(flows)
  expect(await flows.result('one')).toEqual(['Yes', 'No'])
})

follow('RETRY_UNCHECKED', 'no catch shares a name', async ({ log, follows }) => {
  const mails: string[] = []
  async function main(run: Run): Promise<void> {
    const queueMail = (text: string): Promise<unknown> =>
      new Promise((resolve) => {
        queueMicrotask(() => resolve(run.step(follows ? text : 'mail', () => mails.push(text))))
      })
    try {
      await run.step('charge', () => mails[0] ?? Promise.reject(new Error('Declined')), {
        maxAttempts: 1,
      })
    } catch (error) {
      await queueMail('sorry')
      throw error
    }
    await queueMail('thanks')
  }
  const flows = workflows(log, { main }, { onFailure() {} })
  await flows.start('main', 'one')
  await drain(flows)
  await flows.retry('one')
  await drain(flows)
  expect(mails).toEqual(follows ? ['sorry', 'thanks'] : ['sorry'])
})

follow('RETURN_IN_REPLAY', 'Report a caught error in a step', async ({ log, follows }) => {
  const reports: unknown[] = []
  await runOnce(log, (run) => run.waitFor('vote', { tags }))
  await log.append('votes', { type: 'Voted', tags })
  await runOnce(log, async (run) => {
    try {
      await run.waitFor('vote', JSON.parse('a bug'))
    } catch (error) {
      if (follows) await run.step('report', () => reports.push(error))
      else if (!run.isReplaying) reports.push(error)
    }
  })
  expect(reports).toHaveLength(Number(follows))
})

test('a service may rename its only workflow', async () => {
  const printed = await printedBy(async ({ log }) => {
    for (const name of ['greet', 'welcome']) await (await serve(log, name))[Symbol.asyncDispose]()
  })
  expect(printed).toEqual([])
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
