import { expect, test } from 'vitest'
import { type Run, workflows } from '../../src/index.js'
import type { OpenLog } from '../logs.js'
import { replacing } from '../rival.js'
import { Gate, awaitPayment, day, minute, paid, setUp } from '../set-up.js'

export function testReleases(open: OpenLog): void {
  test('a run that a release does not fit is held through a sweep, and a rollback heals it', async () => {
    const { deploy, errors } = await setUp(open)
    const keys: string[] = []
    const orderWith = (name: string) => async (run: Run) => {
      await run.step(name, ({ key }) => keys.push(key))
      await run.sleep('rest', day)
    }
    const first = await deploy({ order: orderWith('pay') })
    await first.flows.start('order', 'r')
    await first.worker.idle()
    await first.worker.close()

    const { flows, worker, pass } = await deploy({ order: orderWith('charge') })
    await pass(day)
    await pass(minute)
    const difference = "at its start, the run began 'pay', but the code begins 'charge'"
    expect(errors.splice(0).map(String)).toEqual([expect.stringContaining(difference)])
    const held = [{ id: 'r', state: 'running', heldBecause: expect.stringContaining(difference) }]
    expect((await flows.list({ held: true })).runs).toMatchObject(held)
    await worker.close()
    await flows.sweep({ keepMs: 0 })
    expect((await flows.list({ state: 'running' })).runs).toMatchObject(held)
    expect(await flows.counts({ held: true })).toMatchObject({ running: 1 })

    await (await deploy({ order: orderWith('pay') })).pass(2 * minute)
    expect([(await flows.describe('r')).state, keys.length]).toEqual(['completed', 1])
    expect(await flows.counts({ held: true })).toMatchObject({ running: 0 })
  })

  test('a run that was interrupted in its first step takes the old branch of a patch', async () => {
    const { deploy } = await setUp(open)
    const gate = new Gate()
    const { flows, stopAtOnce } = await deploy({ order: (run) => run.step('pay', gate.work) })
    await flows.start('order', 'old')
    const { key } = await gate.entered
    await stopAtOnce()
    await deploy({
      order: (run) => run.step(run.patched('renamed') ? 'charge' : 'pay', (step) => step.key),
    })
    expect(await flows.result('old')).toBe(key)
    expect(await flows.run('order', 'new')).toContain('new#charge#')
  })

  test('an old worker leaves unknown workflows and newer versions to a new one, and says so', async () => {
    const { define, deploy, errors } = await setUp(open)
    const release = { added: () => 'new', changed: { version: 2, run: () => 'new' } }
    const flows = define(release)
    const old = await deploy({ changed: () => 'old' })
    for (const name of ['added', 'changed']) await flows.start(name, name)
    for (let round = 0; round < 6; round++) await old.pass(minute)
    expect(errors.splice(0).map(String).sort()).toEqual([
      "Error: This worker lacks version 1 of the workflow 'added', so it leaves such runs to other workers",
      "Error: This worker lacks version 2 of the workflow 'changed', so it leaves such runs to other workers",
    ])
    await old.pass(60 * minute)
    expect(await flows.describe('added')).toMatchObject({
      state: 'running',
      heldBecause: expect.stringContaining("lacks version 1 of the workflow 'added'"),
    })
    expect(await flows.counts({ held: true })).toMatchObject({ running: 2 })
    expect(await flows.retry('added', { force: true })).toBe(false)
    await old.worker.close()
    await (await deploy(release)).pass(minute)
    expect(await flows.counts({ held: true })).toMatchObject({ running: 0 })
    expect([await flows.result('added'), await flows.result('changed')]).toEqual(['new', 'new'])
  })

  test('the time in which workers lacked a workflow does not count towards the stop of a misfit', async () => {
    const { deploy, errors } = await setUp(open)
    const first = await deploy({ order: (run) => run.sleep('rest', minute) })
    await first.flows.start('order', 'r')
    await first.worker.idle()
    await first.worker.close()
    const lacking = await deploy({})
    for (const ms of [minute, 60 * minute]) await lacking.pass(ms)
    await lacking.worker.close()
    const { flows, pass } = await deploy({ order: (run) => run.sleep('nap', minute) })
    await pass(minute)
    expect(errors.splice(0)).toHaveLength(2)
    expect((await flows.list({ held: true })).runs).toMatchObject([
      { state: 'running', heldBecause: expect.stringContaining('does not fit') },
    ])
  })

  test('a release that watches other topics misses no event', async () => {
    const { log, deploy } = await setUp(open)
    const { flows, worker } = await deploy({ awaitPayment })
    for (const order of [1, 2]) await flows.start('awaitPayment', `r${order}`, order)
    await worker.idle()
    await worker.close()
    await log.append('payments', paid(1, 'cash'))
    await log.append('cards', paid(2, 'card'))
    await deploy({ awaitPayment }, { watch: ['cards', 'payments'] })
    expect([await flows.result('r1'), await flows.result('r2')]).toEqual(['cash', 'card'])
  })

  test('an old worker finds an event in a topic that only the new router watches', async () => {
    const { log, define, deploy } = await setUp(open)
    const old = await deploy({ awaitPayment })
    await old.flows.start('awaitPayment', 'r', 1)
    await old.worker.idle()
    await old.worker.close()
    // This worker routes, but gets no wake-up.
    const routing = replacing(log, {
      consumer: (topics, name, options) =>
        log.consumer(topics === 'workflows' ? 'quiet' : topics, name, options),
    })
    const router = await workflows(routing, {}, { watch: ['cards'] }).work()
    await log.append('cards', paid(1, 'card'))
    await router.idle()
    await router.close()
    await define({}).sweep({ keepMs: 0 })
    await (await deploy({ awaitPayment })).worker.idle()
    expect(await old.flows.describe('r')).toMatchObject({ result: 'card' })
  })

  test('the earliest cause wins a race, although no worker ran at that time', async () => {
    const { log, clock, deploy } = await setUp(open)
    const race = (run: Run): Promise<unknown> =>
      Promise.race([
        run.sleep('long', 2 * day).then(() => 'long'),
        run.waitFor('second', { tags: ['order:2'] }).then(() => 'second'),
        run.waitFor('first', { tags: [`order:${run.id}`] }).then(() => 'first'),
        run.sleep('short', run.id === '1' ? day : minute).then(() => 'short'),
      ])
    const { flows, worker } = await deploy({ race })
    for (const id of ['1', '3']) await flows.start('race', id)
    await worker.idle()
    await worker.close()
    async function passTimers(ms: number): Promise<void> {
      const after = (await log.seek('workflows', 'end'))!.id
      const match = { types: ['Woken'] }
      clock.advance(ms)
      await log.read('workflows', { match, from: { after }, follow: true, limit: 1 }).toArray()
    }
    await passTimers(minute)
    await log.append('payments', [paid(1), paid(2), paid(3)])
    await passTimers(2 * day)
    await deploy({ race })
    expect([await flows.result('1'), await flows.result('3')]).toEqual(['first', 'short'])
  })
}
