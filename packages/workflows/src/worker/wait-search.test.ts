import type { EventReader } from '@goethe/core'
import { expect, test, vi } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { awaitPayment, day, paid, setUp } from '../../tests-support/set-up.js'

const runs = 60

/** Many runs wait for the payment of one order. */
async function withBusyTag() {
  const { log, deploy } = await setUp(inMemory)
  const { flows, worker } = await deploy({
    awaitPayment,
    awaitAny: async (run) => (await run.waitFor('any', { tags: ['order:1'] })).type,
  })
  await Promise.all(
    Array.from({ length: runs }, (_, at) => flows.start('awaitPayment', `${at}`, 1)),
  )
  await worker.idle()

  /** Returns the number of events that the worker reads for an event that no run wants. */
  async function costOfOtherType(): Promise<number> {
    const read = vi.spyOn(log, 'read')
    await log.append('payments', { type: 'Viewed', tags: ['order:1'] })
    await worker.idle()
    const readers = read.mock.results.map(({ value }) => value as EventReader)
    read.mockRestore()
    return (await Promise.all(readers.map((reader) => reader.toArray()))).flat().length
  }
  return { log, flows, worker, costOfOtherType }
}

test('an event of another type reads few waits of its tag, also after they have ended', async () => {
  const { log, flows, worker, costOfOtherType } = await withBusyTag()
  expect(await costOfOtherType()).toBe(10)
  await log.append('payments', paid(1))
  await worker.idle()
  expect(await flows.counts()).toMatchObject({ completed: runs })
  expect(await costOfOtherType()).toBe(10)
})

test('a wait for any type gets its event on a busy tag', async () => {
  const { flows, worker, costOfOtherType } = await withBusyTag()
  await flows.start('awaitAny', 'any')
  await worker.idle()
  await costOfOtherType()
  expect(await flows.describe('any')).toMatchObject({ result: 'Viewed' })
})

test('in a journal of release 0.6, a worker checks each wait once, and finds one that names no types', async () => {
  const { log, worker, costOfOtherType } = await withBusyTag()
  await log.schedule('workflows', { type: 'SweepDue' }, { key: 'sweep', everyMs: day / 24 })
  expect([await costOfOtherType(), await costOfOtherType()]).toEqual([10 + runs, 10])
  const data = { name: 'paid', kind: 'waitFor', match: [{ types: ['Paid'], tags: ['order:1'] }] }
  await log.append('workflows', { type: 'Waiting', tags: ['run:old', 'wait:order:1'], data })
  await log.append('payments', paid(1))
  await worker.idle()
  const match = { types: ['Woken'], tags: ['run:old'] }
  expect(await log.read('workflows', { match }).toArray()).toHaveLength(1)
})
