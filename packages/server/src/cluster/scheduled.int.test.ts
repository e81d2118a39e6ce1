import { systemClock } from '@goethe/core'
import { expect, test, vi } from 'vitest'
import { ClusteredStores } from '../../tests-support/clustered-stores.js'

const hourMs = 3_600_000
const patience = { timeout: 60_000, interval: 10 }

test('a cluster appends each event once, whoever leads and whatever one clock says', async () => {
  const aheadMs = new Map<string, number>()
  await using cluster = await ClusteredStores.start({
    clockOf(name) {
      const clock = systemClock()
      return { ...clock, now: () => clock.now() + BigInt((aheadMs.get(name) ?? 0) * 1e6) }
    },
  })
  const { leader, followers } = cluster
  const log = cluster.stores.get(followers[0]!)!.forwardingLog!
  const read = async (): Promise<string[]> => {
    const events = await log.read('a', { consistency: 'linearizable' }).toArray()
    return events.map((event) => event.text())
  }
  const appended = (...texts: string[]) =>
    vi.waitFor(async () => expect(await read()).toEqual(texts), patience)
  // The leader refuses the first one until all members have said that they know the feature.
  await vi.waitFor(() => log.schedule('a', 'second', { key: '2', delayMs: 2 * hourMs }), patience)
  await log.schedule('b', '', { key: 'hourly', everyMs: hourMs })
  const { at, position } = (await log.scheduled('b', { consistency: 'linearizable' }))[0]!
  const hour = (count: number): string => new Date(at.getTime() + count * hourMs).toJSON()

  aheadMs.set(leader, 24 * hourMs)
  await log.schedule('a', 'first', { key: '1', delayMs: hourMs })
  await log.schedule('a', 'now', { key: 'now', delayMs: 0 })
  await appended('now')
  const waiting = await log.scheduled('a', { consistency: 'linearizable' })
  expect(waiting.map(({ key }) => key)).toEqual(['1', '2'])

  expect(await log.runScheduled('b', position)).toBe('appended')
  await cluster.close(leader)
  await cluster.settled()
  for (const name of followers) aheadMs.set(name, 3.5 * hourMs)
  await appended('now', 'first', 'second')
  await cluster.open(leader)
  await cluster.settled()
  const returned = cluster.stores.get(leader)!.log
  await vi.waitFor(() => returned.confirm(), patience)
  expect(await returned.scheduled('*')).toMatchObject([{ key: 'hourly', at: new Date(hour(3)) }])
  expect(await log.runScheduled('b', position)).toBe('gone')
  expect((await returned.read('b').toArray()).map(({ metadata }) => metadata)).toMatchObject([
    { occurrence: { at: hour(0), lastAt: hour(0) } },
    { occurrence: { at: hour(1), lastAt: hour(2) } },
  ])
  await appended('now', 'first', 'second')
}, 240_000)
