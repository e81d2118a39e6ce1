/** The real code of an earlier release writes a journal, and the present one finishes its undos. Releases up to 0.9 know no undos. */
import { describe, expect, test } from 'vitest'
import {
  buildReleasedWorkflows,
  hasLastRelease,
  release06,
  release09,
  release010,
} from '../../../../scripts/programs/released-engine.ts'
import { hasPostgres } from '../../../postgres/tests-support/postgres-server.js'
import { useBareDatabase } from '../../../postgres/tests-support/test-database.js'
import { type OpenLog, inMemory } from '../../tests-support/logs.js'
import { inReusedSchema } from '../../tests-support/reused-schema.js'
import {
  awaitPayment,
  fail,
  minute,
  paid,
  setUp,
  warningsWith,
} from '../../tests-support/set-up.js'
import { Till } from '../../tests-support/till.js'
import type { Run, Workflow, Workflows, workflows } from '../index.js'

const orderWith = (pay: Till['payWithoutUndo']) => async (run: Run) => {
  await pay(run, 'a')
  await awaitPayment(run, 1)
  await pay(run, 'b')
  await run.waitFor('packed', { tags: ['order:2'] })
  fail('No van')
}

/** The application's old code runs on the old release, and has no undos. */
async function openShop(open: OpenLog, commit: string) {
  const { log, clock, define, errors } = await setUp(open)
  const released: { workflows: typeof workflows } = await import(
    await buildReleasedWorkflows(commit)
  )
  const till = new Till()
  const onError = (error: unknown): unknown => errors.push(error)
  async function turns(...releases: Workflows[]): Promise<void> {
    for (const flows of releases) {
      clock.advance(minute)
      await using worker = await flows.work()
      await worker.idle()
    }
  }
  const order = orderWith((run, item) => till.payWithoutUndo(run, item))
  const old = released.workflows(log, { order }, { watch: ['payments'], onError }) as Workflows
  const present = define({ order: orderWith((run, item) => till.pay(run, item)), ...till.undos })
  return { log, till, old, present, turns, define }
}

function testTakeOver(open: OpenLog): void {
  test('a run of format 1 that began without undos gets them, and keeps them through sweeps', async () => {
    const { log, till, old, present, turns } = await openShop(open, release06)
    await old.start('order', 'r')
    await turns(old)
    await log.append('payments', paid(1))
    await turns(present)
    await present.sweep({ keepMs: 0 })
    till.refused.add('a')
    await log.append('payments', paid(2))
    await turns(present)
    expect(till.moves).toEqual(['+a', '+b', '-b'])
    await present.sweep({ keepMs: 0 })
    expect(await present.describe('r')).toMatchObject({ state: 'failed', isOwing: true })
    expect(await present.counts({ owing: true })).toMatchObject({ failed: 1 })
    till.refused.clear()
    await present.retry('r')
    await turns(present)
    expect(till.moves).toEqual(['+a', '+b', '-b', '-a'])
    expect(await present.describe('r')).toMatchObject({ isUndone: true })
  })

  test('a retry does not run an undone child again that an old sweep has removed', async () => {
    const { till, old, turns, define } = await openShop(open, release09)
    let calls = 0
    const ship = (): unknown => calls++ || fail('No van')
    const part: Workflow = (run) =>
      till.pay(run, 'a').then(() => run.step('ship', ship, { maxAttempts: 1 }))
    const order: Workflow = (run) =>
      run.child('c', part).finally((): unknown => run.sleep('rest', minute))
    const flows = define({ order, part, ...till.undos })
    await flows.start('order', 'r')
    await turns(flows)
    await old.sweep({ keepMs: 0 })
    await expect(flows.describe('r/c')).rejects.toThrow('There is no run')
    await turns(flows, flows)
    expect(await flows.retry('r')).toBe(true)
    await turns(flows)
    expect([calls, (await flows.describe('r')).state]).toEqual([1, 'failed'])
  })
}

describe.skipIf(!hasLastRelease())('undos', () => {
  test('an operator sees a stuck refund that release 0.10 has begun in format 4', async () => {
    const { log, clock, define } = await setUp(inMemory)
    const released: { workflows: typeof workflows } = await import(
      await buildReleasedWorkflows(release010)
    )
    const warnings = warningsWith('GOETHE_UNDO_FAILING')
    let isFrozen = true
    const refund: Workflow = (run) =>
      run.step('refund', () => isFrozen && fail('Frozen'), { maxAttempts: 3 })
    const order: Workflow = (run) =>
      run.step('charge', () => 1, { undo: refund }).then(() => fail('No van'))
    const old = released.workflows(log, { order, refund }, { onFailure() {} }) as Workflows
    const present = define({ order, refund })
    async function owingAfter(flows: Workflows): Promise<number> {
      clock.advance(20 * minute)
      await using worker = await flows.work()
      await worker.idle()
      await flows.sweep({ keepMs: 0 })
      return (await present.counts({ owing: true })).failed
    }
    await old.start('order', 'r')
    expect([await owingAfter(old), await owingAfter(present), await owingAfter(present)]).toEqual([
      0, 0, 1,
    ])
    expect(warnings).toEqual([expect.stringContaining('2 times in 20 minutes')])
    expect((await present.describe('r')).undoCause?.error?.message).toBe('No van')
    isFrozen = false
    await present.retry('r')
    expect(await owingAfter(present)).toBe(0)
  })

  describe('in memory', () => {
    testTakeOver(inMemory)
  })
  describe.skipIf(!hasPostgres)('in PostgreSQL', () => {
    testTakeOver(inReusedSchema(useBareDatabase()))
  })
})
