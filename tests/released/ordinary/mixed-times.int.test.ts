/** The times of events between today's code and the last release. */
import { type BasicLogApi, type ReadOptions, expireTopics } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { hasLastRelease } from '../../../scripts/programs/released-engine.ts'
import { Logs } from './logs.js'
import { type Goethe, loadLastRelease, today } from './versions.js'

const may = (day: number): Date => new Date(Date.UTC(2019, 4, day))

async function appendDays(log: BasicLogApi, ...days: number[]): Promise<void> {
  for (const day of days) await log.append('scans', `${day}`, { time: may(day) })
}

async function daysOf(log: BasicLogApi, options: ReadOptions): Promise<string> {
  return (await log.read('scans', options).toArray()).map((event) => event.text()).join(' ')
}

describe.skipIf(!hasLastRelease()).each(['grpc', 'http'] as const)('over %s', (way) => {
  let release: Goethe
  beforeAll(async () => void (release = await loadLastRelease()))

  function open(client: Goethe, { EventLog, serve }: Goethe): Promise<BasicLogApi> {
    const logs = new Logs({ ...client, EventLog, serve }, way)
    onTestFinished(() => logs[Symbol.asyncDispose]())
    return logs.open(new MemoryLevel())
  }

  test("today's client finds events by time on a server of the last release", async () => {
    const log = await open(today, release)
    await appendDays(log, 1, 2, 3, 4, 5)
    const period = { since: may(2), until: may(5) }
    const third = (await log.seek('scans', may(3)))!
    expect(await daysOf(log, period)).toBe('2 3 4')
    expect(await daysOf(log, { ...period, reverse: true, limit: 2 })).toBe('4 3')
    expect(await daysOf(log, { ...period, from: { after: third } })).toBe('4')
    expect(await daysOf(log, { ...period, from: { before: third } })).toBe('2')
    expect(await daysOf(log, { since: may(3), from: 1, limit: 2 })).toBe('3 4')
    expect(await daysOf(log, { until: may(3), from: 5, reverse: true })).toBe('2 1')
    expect(await daysOf(log, { ...period, follow: true })).toBe('2 3 4')
    expect(await daysOf(log, { since: may(6) })).toBe('')
    const closest = await log.seek('*', '2019-05-02T13:00Z', { nearest: 'closest' })
    expect(closest?.time).toEqual(may(3))
    expect(await log.histogram('scans', { ...period, interval: '1d' })).toHaveLength(3)
    expect(await log.trim('scans', { before: may(3) })).toMatchObject({ count: 2 })
  })

  test("today's client selects events and finds its start by their times on such a server", async () => {
    const log = await open(today, release)
    await log.append('visits', 'now')
    await appendDays(log, 1, 5, 3, 6)
    const from = may(4)
    expect(await daysOf(log, { from })).toBe('5 6')
    expect(await daysOf(log, { from, reverse: true })).toBe('3 1')
    expect(await daysOf(log, { to: from })).toBe('1 3')
    expect(await daysOf(log, { from, follow: true, limit: 3 })).toBe('5 3 6')
    expect(await log.cursor('scans', 'new', { from }).lag()).toBe(3)
    const cursor = log.cursor('scans', 'moved')
    await cursor.seek(from)
    expect(await cursor.read({ until: may(6) }).toArray()).toHaveLength(2)
    await using worker = log.consumer('scans', 'worker', { from })
    const { value } = await worker[Symbol.asyncIterator]().next()
    expect(value?.event.text()).toBe('5')
  })

  test("today's client refuses a future trim, and finds the oldest event left on such a server", async () => {
    const log = await open(today, release)
    await appendDays(log, 2, 6, 4)
    await expect(log.trim('scans', { before: may(9) })).rejects.toThrow('not be in the future')
    const result = await log.trim('scans', { before: may(5) })
    expect(result).toEqual({ count: 1, throughSequence: 1, oldestLeft: may(4) })
  })

  test("today's client removes events by age on such a server", async () => {
    const log = await open(today, release)
    await appendDays(log, 1, 2)
    expect(await log.trim('scans', { before: '-1d' })).toMatchObject({ count: 2 })
    await appendDays(log, 3)
    expect(await expireTopics(log, 'scan', { ageMs: 60_000 })).toMatchObject({ events: 1 })
  })

  test.each(['client', 'server'])(
    'events out of order keep their times with a newer %s',
    async (newer) => {
      const log = await (newer === 'client' ? open(today, release) : open(release, today))
      await appendDays(log, 2, 6, 4)
      expect((await log.read('scans').toArray()).map(({ time }) => time)).toEqual(
        [2, 6, 4].map(may),
      )
      expect(await daysOf(log, { since: may(3), until: may(8) })).toBe('4 6')
      expect((await log.seek('scans', may(3)))?.text()).toBe('4')
      expect(await log.histogram('scans', { until: may(5), interval: '1d' })).toHaveLength(2)
      expect(await log.trim('scans', { before: may(3) })).toMatchObject({ count: 1 })
    },
  )
})
