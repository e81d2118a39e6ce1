/** Times before 1970 between today's code and the last release, which must never store or show another time for them. */
import type { BasicLogApi } from '@goethe/core'
import { silenceWarnings } from '@goethe/core/internal/warnings'
import { MemoryLevel } from 'memory-level'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import {
  hasReleasedEngine,
  released,
} from '../../../packages/postgres/tests-support/released-engine.js'
import { releasedSchemaSql } from '../../../packages/postgres/tests-support/released-schema.js'
import { useBareDatabase } from '../../../packages/postgres/tests-support/test-database.js'
import { hasLastRelease } from '../../../scripts/programs/released-engine.ts'
import { Logs } from './logs.js'
import { type Goethe, loadLastRelease, today } from './versions.js'

const time = new Date('1958-03-30')
const upgrade = { code: 'GOETHE_FORMAT' }

async function firstDelivery(log: BasicLogApi): Promise<Date | undefined> {
  await using consumer = log.consumer('air', 'worker')
  for await (const { event } of consumer) return event.time
  return undefined
}

describe.skipIf(!hasLastRelease()).each(['grpc', 'http'] as const)('over %s', (way) => {
  let release: Goethe
  beforeAll(async () => void (release = await loadLastRelease()))

  function open(client: Goethe, { EventLog, serve }: Goethe, store: MemoryLevel) {
    const logs = new Logs({ ...client, EventLog, serve }, way)
    onTestFinished(() => logs[Symbol.asyncDispose]())
    return logs.open(store)
  }

  async function earlyStore(): Promise<MemoryLevel> {
    const store = new MemoryLevel()
    await using log = await today.EventLog.open(store)
    await log.append('air', '315.7', { time })
    await log.close()
    await store.open()
    return store
  }

  test('a server of the last release refuses such a time, and searches from it', async () => {
    const log = await open(today, release, new MemoryLevel())
    await expect(log.append('air', '315.7', { time })).rejects.toThrow(
      way === 'grpc' ? /before 1970.*upgrade the server/ : /from 1970/,
    )
    await log.append('air', '414.6')
    expect(await log.read('air', { since: time }).toArray()).toHaveLength(1)
    expect(await log.read('air', { until: time }).toArray()).toEqual([])
    expect(await log.histogram('air', { since: time })).toHaveLength(1)
  })

  test('a client of the last release gets the right time, an invalid one, or an error', async () => {
    const log = await open(release, today, await earlyStore())
    const calls = [
      async () => (await log.read('air').toArray())[0]?.time,
      async () => (await log.seek('air', 'start'))?.time,
      async () => (await log.describe('air')).last.time,
      () => firstDelivery(log),
    ]
    const outcomes: unknown[] = []
    for (const call of calls)
      outcomes.push(await call().catch(({ code }: { code: string }) => ({ code })))
    const invalid = new Date(NaN)
    expect(outcomes).toEqual(
      way === 'http' ? [invalid, invalid, time, invalid] : [time, upgrade, upgrade, upgrade],
    )
  })

  test('its trim before 1950 keeps a later event, although it sends 1970', async () => {
    const log = await open(release, today, await earlyStore())
    expect(await log.trim('air', { before: '1950-01' })).toMatchObject({ count: 0 })
  })
})

describe.skipIf(!hasReleasedEngine)('in PostgreSQL', () => {
  const database = useBareDatabase()

  test("the last release's schema refuses only such an append, and searches from such a time", async () => {
    onTestFinished(silenceWarnings('GOETHE_OLD_SCHEMA'))
    const schema = database.newSchema()
    await database.pool.query(releasedSchemaSql(schema))
    const log = await database.open({ schema, createSchema: false })
    const appends = [time, new Date('1979-05-03')].map((at) => log.append('air', 'x', { time: at }))
    expect(await Promise.allSettled(appends)).toMatchObject([
      { reason: upgrade },
      { status: 'fulfilled' },
    ])
    expect(await log.read('air', { since: '0001-01' }).toArray()).toHaveLength(1)
    expect(await log.histogram('air', { since: '0001-01', interval: 'year' })).toHaveLength(1)
  })

  test('a process of the last release reads the time, and refuses what it would get wrong', async () => {
    const log = await database.open()
    await log.append('air', '315.7', { time })
    await log.append('water', 'late', { time: '1979-05-03' })
    await using old = await released.openPostgresLog(database.pool, { schema: log.schema })
    expect(await old.read('air').toArray()).toMatchObject([{ time }])
    expect(await old.read('water', { until: '1980-01' }).toArray()).toHaveLength(1)
    const calls = [
      () => old.read('air', { until: '1980-01' }).toArray(),
      () => old.histogram('air'),
      () => old.trim('air', { before: '1950-01' }),
      () => old.exportTo(() => undefined),
    ]
    for (const call of calls) await expect(call()).rejects.toMatchObject(upgrade)
  })
})
