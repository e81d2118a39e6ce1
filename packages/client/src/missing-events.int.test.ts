/** A cursor or a consumer that stands right before missing events must not take them for trimmed ones. */
import { type BasicLogApi, type CursorApi, EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { describe, expect, onTestFinished, test } from 'vitest'
import { printedBy } from '../../core/conformance/printed-warnings.js'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useDatabase } from '../../postgres/tests-support/test-database.js'
import { TestServer } from '../tests-support/test-server.js'
import { WebServer } from '../tests-support/web-server.js'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

const orders = ['Faust', 'Egmont', 'Missing', 'Stella']
const damage = { code: 'GOETHE_CORRUPT', details: { firstSequence: 3, lastSequence: 3 } }

async function embedded(): Promise<EventLog> {
  const level = new MemoryLevel<Buffer, Buffer>({ keyEncoding: 'buffer', valueEncoding: 'buffer' })
  const first = await EventLog.open(level)
  for (const order of orders) await first.append('orders', order)
  await first.close()
  await level.open()
  for (const [key, value] of await level.iterator().all())
    if (value.includes('Missing')) await level.del(key)
  const log = await EventLog.open(level)
  onTestFinished(() => log.close())
  return log
}

const ways: Record<string, () => Promise<BasicLogApi>> = {
  embedded,
  async gRPC() {
    const server = await TestServer.start(await embedded())
    const client = connect(server.address)
    onTestFinished(() => client.close().then(() => server.stop()))
    return client
  },
  async HTTP() {
    const server = await WebServer.start(await embedded())
    const client = connectWeb(server.url)
    onTestFinished(() => client.close().then(() => server.stop()))
    return client
  },
}

async function assertStopsUntil(
  log: BasicLogApi,
  move: (cursor: CursorApi) => Promise<void>,
): Promise<string[]> {
  const handled: string[] = []
  const job = async (follow = false): Promise<void> => {
    const cursor = log.cursor('orders', 'billing')
    for await (const event of cursor.read({ follow })) {
      handled.push(event.text())
      await cursor.commit(event)
    }
  }
  const printed = await printedBy(async () => {
    for (const follow of [true, false, true]) {
      await expect(log.cursor('orders', 'billing').read().toArray()).rejects.toMatchObject(damage)
      await expect(job(follow)).rejects.toMatchObject(damage)
    }
    await move(log.cursor('orders', 'billing'))
    await job()
  })
  expect(printed).toEqual([])
  return handled
}

describe.each(Object.entries(ways))('%s', (_, open) => {
  test('a cursor stops at missing events until it is moved', async () => {
    const handled = await assertStopsUntil(await open(), (cursor) => cursor.seek(4))
    expect(handled).toEqual(['Faust', 'Egmont', 'Stella'])
  })

  test('a consumer stops at them too', async () => {
    const log = await open()
    await log.cursor('orders', 'billing').commit((await log.seek('orders', 2))!)
    const next = async (): Promise<string | undefined> => {
      for await (const { event } of log.consumer('orders', 'billing')) return event.text()
      return undefined
    }
    await expect(next()).rejects.toMatchObject(damage)
    await log.cursor('orders', 'billing').seek(4)
    expect(await next()).toBe('Stella')
  })
})

describe.skipIf(!hasPostgres)('PostgreSQL', () => {
  const database = useDatabase()

  test('a cursor stops at deleted rows until it commits the next event', async () => {
    await using log = await database.open()
    const { lastId } = await log.append('orders', orders)
    await log.append('orders', 'Clavigo')
    await database.pool.query(`delete from "${log.schema}".stored_events where sequence = 3`)
    const next = await log.seek('orders', lastId)
    const handled = await assertStopsUntil(log, (cursor) => cursor.commit(next!))
    expect(handled).toEqual(['Faust', 'Egmont', 'Clavigo'])
  })
})
