import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { awaitPayment, minute, paid, setUp } from '../../tests-support/set-up.js'
import type { Run, WaitOptions } from '../index.js'

test.each<[WaitOptions['after'], number[]]>([
  [undefined, [1, 2, 3]],
  ['start', [2, 3, 4]],
  [0n, [1, 1, 1]],
])('with after: %s, a repeated wait gets the events %j', async (after, expected) => {
  const { log, deploy } = await setUp(inMemory)
  const next = async (run: Run): Promise<unknown> =>
    (await run.waitFor('paid', { tags: ['order:1'] }, { after })).data
  const { flows, worker } = await deploy({
    collect: async (run) => [await next(run), await next(run), await next(run)],
  })
  await log.append('payments', paid(1, 1))
  await flows.start('collect', 'r')
  for (const amount of [2, 3, 4]) {
    await worker.idle()
    await log.append('payments', paid(1, amount))
  }
  expect(await flows.result('r')).toEqual(expected)
})

test('a wait that has lost a race leaves its event to the next one', async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, pass } = await deploy({
    async remind(run) {
      while (!(await Promise.race([awaitPayment(run, 1), run.sleep('limit', minute)])))
        await run.sleep('remind', minute)
    },
  })
  await flows.start('remind', 'r')
  await pass(minute)
  await log.append('payments', paid(1, 'cash'))
  await pass(minute)
  expect(await flows.describe('r')).toMatchObject({ state: 'completed' })
})

test('a wait that has lost a race to a step leaves its event to the next one', async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, worker, pass } = await deploy({
    async poll(run) {
      while (!(await Promise.race([awaitPayment(run, 1), run.step('poll', () => false)])))
        await run.sleep('pause', minute)
    },
  })
  await flows.start('poll', 'r')
  await worker.idle()
  await log.append('payments', paid(1, 'cash'))
  await pass(minute)
  expect(await flows.describe('r')).toMatchObject({ state: 'completed' })
})

const rounds: Record<string, (run: Run, payment: Promise<unknown>) => Promise<unknown>> = {
  'beside a longer branch': async (run, payment) => {
    const rest = run.sleep('limit', minute).then(() => run.sleep('rest', minute))
    return (await Promise.all([payment, rest]))[0]
  },
  'after it has lost a race': async (run, payment) => {
    if (!(await Promise.race([payment, run.sleep('limit', minute)])))
      await run.sleep('rest', minute)
    return payment
  },
}

test.each(Object.entries(rounds))('an event that is used %s counts once', async (_, round) => {
  const { log, deploy } = await setUp(inMemory)
  const next = (run: Run): Promise<unknown> => round(run, awaitPayment(run, 1))
  const { flows, pass } = await deploy({
    collect: async (run, earlier?: unknown[]) =>
      earlier
        ? [...earlier, await next(run)]
        : run.continueWith([await next(run), await next(run)]),
  })
  await flows.start('collect', 'r')
  for (const amount of [1, 2, 3]) {
    await pass(minute)
    await log.append('payments', paid(1, amount))
    await pass(minute)
  }
  expect(await flows.result('r')).toEqual([1, 2, 3])
})

test('a loop gets all events of a burst that came before the event of another wait', async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows } = await deploy({
    async collect(run) {
      const amounts: unknown[] = []
      const listen = async (): Promise<never> => {
        for (;;) amounts.push(await awaitPayment(run, 1))
      }
      await Promise.race([listen(), awaitPayment(run, 2)])
      return amounts
    },
  })
  await log.append('payments', [paid(1, 1), paid(1, 2), paid(1, 3), paid(2), paid(1, 4)])
  expect(await flows.run('collect', 'r')).toEqual([1, 2, 3])
})
