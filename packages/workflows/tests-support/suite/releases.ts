import { expect, test } from 'vitest'
import { type Definitions, type Run, workflows } from '../../src/index.js'
import { draft } from '../../src/journal/stored-form.js'
import type { OpenLog } from '../logs.js'
import { replacing } from '../rival.js'
import { awaitPayment, day, fail, minute, paid, setUp } from '../set-up.js'

async function releaseAfter(run: Run, payment: Promise<unknown>): Promise<unknown> {
  try {
    return await payment
  } finally {
    await run.append('release', 'seats', { type: 'Released' })
  }
}

export function testReleases(open: OpenLog): void {
  test('a new release finds the steps of a run by their names', async () => {
    const { deploy } = await setUp(open)
    const { flows, worker } = await deploy({
      async order(run) {
        for (const name of ['removed', 'moved', 'before renaming'])
          await run.step(name, () => 'old')
        await run.sleep('rest', day)
      },
    })
    await flows.start('order', 'r')
    await worker.idle()
    await worker.close()
    async function order(run: Run): Promise<unknown[]> {
      const results = [await run.step('added', () => 'new'), await run.step('renamed', () => 'new')]
      await run.sleep('rest', 9 * day)
      return [...results, await run.step('moved', () => 'new'), run.version]
    }
    await (await deploy({ order: { version: 2, run: order } })).pass(day)
    expect(await flows.describe('r')).toMatchObject({ result: ['new', 'new', 'old', 1] })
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
    await old.worker.close()
    await (await deploy(release)).pass(minute)
    expect([await flows.result('added'), await flows.result('changed')]).toEqual(['new', 'new'])
  })

  test('a run whose code no longer fits stops, and goes on after a retry', async () => {
    const { log, deploy } = await setUp(open)
    const order = (run: Run): Promise<unknown> =>
      Promise.all([run.sleep('rest', day), run.child('pay', awaitPayment, 1)])
    const first = await deploy({ order, awaitPayment })
    await first.flows.start('order', 'r')
    await first.worker.idle()
    await first.worker.close()

    const second = await deploy({
      order: (run) => run.step('rest', () => 1).catch(String),
      awaitPayment,
    })
    await second.pass(day)
    await expect(second.flows.result('r')).rejects.toThrow(
      "'rest' was stored by sleep(), but is now used by step()",
    )
    await log.append('payments', paid(1, 'cash'))
    await second.worker.idle()
    await second.worker.close()

    const { flows } = await deploy({
      order: async (run) => ((await order(run)) as unknown[])[1],
      awaitPayment,
    })
    await flows.retry('r')
    expect(await flows.result('r')).toBe('cash')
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

  test('a run whose sleep a release has removed is listed with its next wait', async () => {
    const { deploy } = await setUp(open)
    const { flows, worker } = await deploy({ order: (run) => run.sleep('removed', day) })
    await flows.start('order', 'r')
    await worker.idle()
    await worker.close()
    await (await deploy({ order: (run) => awaitPayment(run, 1) })).pass(day)
    expect((await flows.waiting()).runs).toMatchObject([{ id: 'r', waits: [{ name: 'paid' }] }])
  })

  test('a cancellation passes an added step that is shielded, and the run cleans up', async () => {
    const { deploy, typesIn } = await setUp(open)
    const order = (run: Run): Promise<unknown> => releaseAfter(run, awaitPayment(run, 1))
    const { flows, worker } = await deploy({ order })
    await flows.start('order', 'r')
    await worker.idle()
    await worker.close()
    await deploy({
      order: (run) => run.step('added', () => 1, { shielded: true }).then(() => order(run)),
    })
    await flows.cancel('r')
    await expect(flows.result('r')).rejects.toMatchObject({ name: 'Cancelled' })
    expect(await typesIn('seats')).toEqual(['Released'])
  })

  test('a cancellation lets added steps run, also through their retries, and the run cleans up', async () => {
    const { log, deploy, typesIn } = await setUp(open)
    const order = (run: Run): Promise<unknown> => releaseAfter(run, awaitPayment(run, 1))
    const first = await deploy({ order })
    for (const id of ['cancelled first', 'woken first']) await first.flows.start('order', id)
    await first.worker.idle()
    await first.worker.close()
    const calls: string[] = []
    const { flows, worker, pass } = await deploy({
      async order(run) {
        await run.step('flaky', ({ attempt }) => attempt > 1 || fail('busy'))
        await run.step('added', () => calls.push('added'))
        await order(run)
        await run.step('ticket', () => calls.push('ticket'))
      },
    })
    await flows.cancel('cancelled first')
    await log.append('workflows', draft('woken first', 'Woken', { name: 'other' }))
    await worker.idle()
    await flows.cancel('woken first')
    await pass(minute)
    expect((await flows.list()).runs).toMatchObject([
      { state: 'cancelled' },
      { state: 'cancelled' },
    ])
    expect(await typesIn('seats')).toEqual(['Released', 'Released'])
    expect(calls).toEqual(['added', 'added'])
  })

  test('a cancellation executes no step of a run whose resume point a release has removed or bypasses', async () => {
    const { deploy } = await setUp(open)
    const first = await deploy({ order: (run) => awaitPayment(run, 1) })
    for (const id of ['removed', 'bypassed']) await first.flows.start('order', id)
    await first.worker.idle()
    await first.worker.close()
    let tickets = 0
    const { flows } = await deploy({
      async order(run) {
        if (run.id === 'bypassed' && !(await run.step('is free', () => true)))
          await awaitPayment(run, 1)
        await run.step('ticket', () => tickets++)
      },
    })
    for (const id of ['removed', 'bypassed']) {
      await flows.cancel(id)
      await expect(flows.result(id)).rejects.toThrow("gets the cancellation at 'ticket'")
    }
    expect(tickets).toBe(0)
  })

  test('a cancellation that an added step would take stops the run if the way back needs its result, and a retry cleans up', async () => {
    const { deploy, typesIn } = await setUp(open)
    const order = (run: Run): Promise<unknown> =>
      releaseAfter(run, run.child('pay', awaitPayment, 1))
    const releaseWith = (shielded: boolean): Definitions => ({
      awaitPayment,
      order: (run) => run.step('added', () => [1], { shielded }).then(([one]) => one && order(run)),
    })
    const { flows, worker } = await deploy({ order, awaitPayment })
    for (const id of ['r', 'unmended']) await flows.start('order', id)
    await worker.idle()
    await worker.close()

    const second = await deploy(releaseWith(false))
    for (const id of ['r', 'unmended']) {
      await flows.cancel(id)
      await expect(flows.result(id)).rejects.toThrow(
        "it was cancelled at 'pay', but its function now gets the cancellation at 'added'",
      )
      await expect(flows.result(`${id}/pay`)).rejects.toMatchObject({ name: 'Cancelled' })
    }
    await flows.retry('unmended')
    await expect(flows.result('unmended')).rejects.toMatchObject({ name: 'Stopped' })
    await flows.retry('unmended', { force: true })
    await expect(flows.result('unmended')).rejects.toMatchObject({ name: 'Cancelled' })
    await second.worker.close()

    await deploy(releaseWith(true))
    await flows.retry('r')
    await expect(flows.result('r')).rejects.toMatchObject({ name: 'Cancelled' })
    expect(await typesIn('seats')).toEqual(['Released'])
  })

  test('an old worker cancels a run in its wait, although a new one has added a step', async () => {
    const { log, define, deploy } = await setUp(open)
    const order = (run: Run): Promise<unknown> => awaitPayment(run, 1)
    const flows = define({ order })
    await flows.start('order', 'r')
    for (const release of [
      order,
      (run: Run) => run.step('added', () => 1).then(() => order(run)),
    ]) {
      await log.append('workflows', { type: 'Woken', tags: ['run:r'], data: { name: '' } })
      const { worker } = await deploy({ order: release })
      await worker.idle()
      await worker.close()
    }
    expect((await flows.historyOf('r')).at(-1)).toMatchObject({ name: 'added' })
    await flows.cancel('r')
    await deploy({ order })
    await expect(flows.result('r')).rejects.toMatchObject({ name: 'Cancelled' })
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
