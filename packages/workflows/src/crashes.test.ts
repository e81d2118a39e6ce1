import { GoetheError } from '@goethe/core'
import { nextTurn } from '@goethe/core/internal/support'
import { expect, test } from 'vitest'
import { inMemory } from '../tests-support/logs.js'
import { type Image, boot } from '../tests-support/memory-image.js'
import { replacing } from '../tests-support/rival.js'
import { Gate, awaitPayment, minute, paid, setUp } from '../tests-support/set-up.js'
import { type Definitions, type Run, type Workflows, workflows } from './index.js'

/** Restarts a process until it survives. `crash` keeps what the log has stored, and never returns. */
async function restartUntilIdle(
  define: (crash: () => Promise<never>) => Definitions,
  begin: (flows: Workflows) => Promise<unknown>,
  image?: Image,
): Promise<{ crashes: number; image: Image; flows: Workflows }> {
  for (let crashes = 0; ; crashes++) {
    const machine = await boot(image)
    const crashed = new Gate<Image>()
    const crash = async (): Promise<never> => {
      // The other runs of the process get as far as they can.
      for (let turn = 0; turn < 20; turn++) await nextTurn()
      crashed.open(machine.image())
      return new Promise(() => undefined)
    }
    const flows = workflows(machine.log, define(crash), {
      onError: () => undefined,
    })
    if (crashes === 0) await begin(flows)
    const worker = await flows.work()
    const survived = async (): Promise<undefined> => {
      await worker.idle()
      // A crashed run waits for its backoff, and then for its turn to run alone.
      for (let wait = 0; wait < 2; wait++) {
        machine.clock.advance(2 * minute)
        await worker.idle()
      }
    }
    image = await Promise.race([crashed.work(undefined as never), survived()])
    if (image === undefined) return { crashes, image: machine.image(), flows }
    await machine.log.close()
  }
}

test('a step that crashes its process each time stops its run, and a retry continues it', async () => {
  let firsts = 0
  const define = (work: () => unknown): Definitions => ({
    async job(run) {
      await run.step('first', () => ++firsts)
      return run.step('poison', work)
    },
  })
  const { crashes, image, flows } = await restartUntilIdle(define, (own) => own.start('job', 'r'))
  expect(crashes).toBe(5)
  await expect(flows.result('r')).rejects.toThrow("The run was interrupted 5 times at 'poison'")
  const mended = await restartUntilIdle(
    () => define(() => 'mended'),
    (own) => own.retry('r'),
    image,
  )
  expect([await mended.flows.result('r'), firsts]).toEqual(['mended', 1])
})

test('a function that crashes its process outside its steps stops too', async () => {
  let calls = 0
  const define = (crash: () => Promise<never>): Definitions => ({
    job(run) {
      calls++
      void crash()
      return run.step('never', () => new Promise(() => undefined))
    },
  })
  const machine = await boot()
  await workflows(machine.log, define(undefined as never)).start('job', 'r')
  let image = machine.image()
  for (let restart = 0; restart < 7; restart++) {
    const next = await boot(image)
    const crashed = new Gate<Image>()
    const flows = workflows(
      next.log,
      define(async () => crashed.open(next.image()) as never),
    )
    const worker = await flows.work()
    const idle = worker.idle().then(() => (next.clock.advance(2 * minute), worker.idle()))
    image =
      (await Promise.race([crashed.work(undefined as never), idle.catch(() => undefined)])) ??
      next.image()
    if (restart === 6) await expect(flows.result('r')).rejects.toThrow('outside its steps')
    await next.log.close()
  }
  expect(calls).toBe(6)
})

test('a run that crashes its process takes no other run with it', async () => {
  const { flows } = await restartUntilIdle(
    (crash) => {
      let isPoisoned = false
      return {
        poison: (run) => run.step('poison', () => ((isPoisoned = true), crash())),
        // It finishes only in a process in which the other has not begun meanwhile.
        slow: (run) =>
          run.step('slow', async () => {
            for (let turn = 0; turn < 10; turn++) await nextTurn()
            return isPoisoned ? new Promise(() => undefined) : 'done'
          }),
      }
    },
    async (own) => [await own.start('poison', 'p'), await own.start('slow', 's')],
  )
  expect((await flows.list()).runs).toMatchObject([
    { id: 's', result: 'done' },
    { id: 'p', state: 'failed' },
  ])
})

test('a run that a dead process had begun cleans up after a cancellation', async () => {
  const gate = new Gate()
  let cleanUps = 0
  const job = (run: Run): Promise<unknown> =>
    run
      .step('book', gate.work)
      .finally((): unknown => run.step('release', () => cleanUps++, { shielded: true }))
  const machine = await boot()
  const first = workflows(machine.log, { job })
  await first.start('job', 'r')
  await first.work()
  await gate.entered
  const image = machine.image()
  await image.entries
  await machine.log.close()
  const { flows } = await restartUntilIdle(
    () => ({ job }),
    (own) => own.cancel('r'),
    image,
  )
  expect([(await flows.describe('r')).state, cleanUps]).toEqual(['cancelled', 1])
})

test('a failed look for a cancellation ends no step', async () => {
  const { log } = await setUp(inMemory)
  const gate = new Gate()
  let isAway = false
  const flaky = replacing(log, {
    read(topics, options) {
      if (!isAway) return log.read(topics, options)
      isAway = false
      gate.open('done')
      throw new GoetheError('GOETHE_UNAVAILABLE', 'The database is away')
    },
  })
  const flows = workflows(flaky, {
    job: (run) => run.step('long', (step) => ((isAway = gate.calls === 0), gate.work(step))),
  })
  await using worker = await flows.work()
  await flows.start('job', 'r')
  await worker.idle()
  expect([(await flows.describe('r')).result, gate.calls]).toEqual(['done', 1])
})

test('a write whose answer is lost is not repeated', async () => {
  const { log, typesIn } = await setUp(inMemory)
  let writes = 0
  const lossy = replacing(log, {
    async appendAll(entries) {
      const receipts = await log.appendAll(entries)
      if (writes++ > 0) return receipts
      throw new GoetheError('GOETHE_OUTCOME_UNKNOWN', 'The connection was lost')
    },
  })
  const errors: unknown[] = []
  const ship = (run: Run): Promise<void> => run.append('ship', 'parcels', { type: 'Shipped' })
  const flows = workflows(lossy, { ship }, { onError: (error) => errors.push(error) })
  await using _worker = await flows.work()
  await flows.run('ship', 'r')
  expect(await typesIn('parcels')).toEqual(['Shipped'])
  expect(errors).toMatchObject([{ code: 'GOETHE_OUTCOME_UNKNOWN' }])
})

test('a wait finds an event that the router has passed just before the wait was stored', async () => {
  const { log } = await setUp(inMemory)
  let isFirst = true
  const late = replacing(log, {
    async appendAll(entries) {
      if (isFirst) await log.append('payments', paid(1, 'cash'))
      isFirst = false
      while ((await log.cursors({ topic: 'payments' }))[0]?.lag !== 0) await nextTurn()
      return log.appendAll(entries)
    },
  })
  const flows = workflows(late, { awaitPayment }, { watch: ['payments'] })
  await using worker = await flows.work()
  await flows.start('awaitPayment', 'r', 1)
  await worker.idle()
  expect(await flows.describe('r')).toMatchObject({ result: 'cash' })
})
