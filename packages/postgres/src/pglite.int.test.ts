import { PGlite } from '@electric-sql/pglite'
import { allIdle, manualClock } from '@goethe/core/testing'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { type PostgresClient, Projection, postgresStore } from '../../projections/src/index.js'
import { workflows } from '../../workflows/src/index.js'
import {
  type PostgresLog,
  type PostgresLogOptions,
  decide,
  errorOfCommit,
  inspectDatabase,
  openPostgresLog,
} from './index.js'

let database: PGlite

beforeAll(async () => {
  // The log waits until the database is ready, which can exceed the usual deadline on a busy machine.
  database = new PGlite()
  await (await openPostgresLog(database, { deadlineMs: 150_000 })).close()
  await database.exec('create table notes (text text); create table sales (item text)')
})
afterAll(() => database.close())

async function emptyLog(options?: PostgresLogOptions): Promise<PostgresLog> {
  const { rows } = await database.query<{ name: string }>(
    `select format('%I.%I', schemaname, tablename) as name from pg_tables where schemaname in ('goethe', 'public')`,
  )
  await database.exec(`truncate ${rows.map(({ name }) => name).join()}`)
  const log = await openPostgresLog(database, options)
  onTestFinished(() => log.close())
  return log
}

const textsOf = async (log: PostgresLog, topic: string): Promise<string[]> =>
  (await log.read(topic).toArray()).map((event) => event.text())

const rowsOf = async (table: string): Promise<unknown[]> =>
  (await database.query<unknown[]>(`select * from ${table}`, [], { rowMode: 'array' })).rows.flat()

/** Gives the log many chances to run a statement. */
async function turns(): Promise<void> {
  for (let turn = 0; turn < 20; turn++) await new Promise((resolve) => setImmediate(resolve))
}

describe('a transaction of PGlite', () => {
  test('commits its rows and events together, and neither after a conflict', async () => {
    const log = await emptyLog()
    const append = () =>
      database.transaction(async (transaction) => {
        await transaction.query("insert into notes values ('row')")
        return await log.within(transaction).append('a', 'one', { expect: 0 })
      })
    expect(await (await append()).receipt()).toMatchObject({ firstSequence: 1 })
    expect(await append().catch(errorOfCommit)).toMatchObject({ code: 'GOETHE_CONFLICT' })
    await expect(log.within(database).append('a', 'two')).rejects.toThrow('not in a transaction')
    expect([await textsOf(log, 'a'), await rowsOf('notes')]).toEqual([['one'], ['row']])
  })

  test('explains that it cannot read, also to decide and workflows', async () => {
    const log = await emptyLog()
    const message = 'The result of within() cannot read events'
    const count = { initial: () => 0, evolve: (state: number) => state + 1 }
    await database.transaction(async (transaction) => {
      const events = log.within(transaction) as unknown as PostgresLog
      expect(() => events.read('a')).toThrow(message)
      expect(() => workflows(events, {})).toThrow(message)
      await expect(decide(events, 'a', count, () => [])).rejects.toThrow(message)
    })
  })

  test("works with visible: 'afterCommit'", async () => {
    const log = await emptyLog()
    const append = (topic: string) =>
      database.transaction((transaction) =>
        log.within(transaction, { visible: 'afterCommit' }).append(topic, 'one', { expect: 0 }),
      )
    await append('a')
    const { receipt } = await append('b')
    expect(await append('b').catch(errorOfCommit)).toMatchObject({ code: 'GOETHE_CONFLICT' })
    expect(await receipt()).toMatchObject({ firstSequence: 1 })
    expect(await textsOf(log, '*')).toEqual(['one', 'one'])
  })

  test('runs beside appends, queries and a live reader', async () => {
    const log = await emptyLog()
    const read = log.read('a', { follow: true, limit: 20 }).toArray()
    const kept = async (text: string): Promise<void> => {
      await database.transaction(async (transaction) => {
        await turns()
        await log.within(transaction).append('a', text)
      })
      await log.append('a', text)
    }
    const undone = async (text: string): Promise<void> => {
      await database.query('insert into notes values ($1)', [text])
      await database.transaction(async (transaction) => {
        await log.within(transaction).append('a', 'undone')
        await turns()
        await transaction.rollback()
      })
    }
    const texts = Array.from({ length: 10 }, (_, index) => String(index))
    await Promise.all(texts.flatMap((text) => [kept(text), undone(text)]))
    expect((await read).map((event) => event.text()).sort()).toEqual([...texts, ...texts].sort())
    expect(await rowsOf('notes')).toEqual(texts)
  })

  test('refuses an awaited call of the log, which then has no effect', async () => {
    const log = await emptyLog()
    await database.transaction(async (transaction) => {
      await expect(log.append('a', 'inside')).rejects.toMatchObject({
        code: 'GOETHE_UNAVAILABLE',
        message: expect.stringContaining('use log.within(transaction)'),
      })
      await log.within(transaction).append('a', 'within')
    })
    await log.append('a', 'after')
    expect(await textsOf(log, 'a')).toEqual(['within', 'after'])
  })

  test('does not end a consumer by being long', async () => {
    const log = await emptyLog()
    log.on('error', () => undefined)
    const handled: string[] = []
    const consumer = log.consumer('a', 'worker')
    const running = consumer.run((event) => void handled.push(event.text()))
    await consumer.idle()
    await database.transaction(async (transaction) => {
      await new Promise((resolve) => log.once('error', resolve))
      await log.within(transaction).append('a', 'late')
    })
    await consumer.idle()
    await consumer.close()
    await running
    expect(handled).toEqual(['late'])
  })
})

test('a call of the log does not join a transaction that began with a plain BEGIN', async () => {
  const log = await emptyLog()
  const early = log.append('a', 'early')
  await database.exec("begin; insert into notes values ('undone')")
  await log.within(database).append('a', 'undone')
  const scheduled = log.schedule('a', 'later', { key: 'key', delayMs: 60_000 })
  await turns()
  await database.exec('rollback')
  await Promise.all([early, scheduled])
  expect([await textsOf(log, 'a'), await rowsOf('notes')]).toEqual([['early'], []])
  expect(await log.scheduled('a')).toHaveLength(1)
})

describe('postgresStore', () => {
  function sales(log: PostgresLog, after: (client: PostgresClient) => Promise<unknown>) {
    const projection = new Projection(log, 'sales', {
      store: postgresStore(database, 'sales'),
      async apply(events, client) {
        await Promise.all(
          events.map((event) => client.query('insert into sales values ($1)', [event.text()])),
        )
        await after(client)
      },
    })
    onTestFinished(() => projection.close())
    return projection
  }

  test("rolls back a failed step, but not the application's statements meanwhile", async () => {
    const log = await emptyLog()
    const meanwhile: Promise<unknown>[] = []
    const projection = sales(log, async (client) => {
      if (meanwhile.length > 0) return
      meanwhile.push(database.query("insert into notes values ('kept')"), log.append('a', 'kept'))
      await turns()
      await client.query('select 1 / 0')
    })
    await log.append('sales', 'Faust')
    await expect(projection.catchUp()).rejects.toThrow('division by zero')
    await Promise.all(meanwhile)
    expect([await rowsOf('sales'), await rowsOf('notes')]).toEqual([[], ['kept']])
    expect(await textsOf(log, 'a')).toEqual(['kept'])
    await projection.catchUp()
    expect(await rowsOf('sales')).toEqual(['Faust'])
  })

  test.each(['commit', 'rollback'])('refuses a step that runs %s', async (statement) => {
    const log = await emptyLog()
    await log.append('sales', 'Faust')
    await expect(sales(log, (client) => client.query(statement)).catchUp()).rejects.toThrow(
      /transaction/,
    )
    expect(await rowsOf('sales')).toEqual([])
  })

  test('has the events of a consumer after allIdle', async () => {
    const log = await emptyLog()
    const projection = sales(log, turns)
    const seller = log.consumer('orders', 'seller')
    const running = seller.run((event) =>
      database.transaction((transaction) => log.within(transaction).append('sales', event.text())),
    )
    await log.append('orders', ['Faust', 'Egmont'])
    await allIdle(log, [projection, seller], { timeoutMs: 150_000 })
    expect(await rowsOf('sales')).toEqual(['Faust', 'Egmont'])
    await seller.close()
    await running
  })

  test('follows the log while it runs', async () => {
    const log = await emptyLog()
    const { promise: applied, resolve: onApplied } = Promise.withResolvers<void>()
    const projection = sales(log, async () => onApplied())
    const running = projection.run()
    await database.transaction((transaction) => log.within(transaction).append('sales', 'Faust'))
    await applied
    expect(await rowsOf('sales')).toEqual(['Faust'])
    await projection.close()
    await running
  })
})

test('a workflow sleeps by the manual clock', async () => {
  const clock = manualClock()
  const log = await emptyLog({ clock })
  const flows = workflows(log, {
    async remind(run, text: string) {
      await run.sleep('pause', 86_400_000)
      await run.step('note', async () => {
        await database.query('insert into notes values ($1)', [text])
      })
    },
  })
  const worker = await flows.work()
  await flows.start('remind', 'run-1', 'Lotte')
  await worker.idle()
  expect(await rowsOf('notes')).toEqual([])
  clock.advance(86_400_000)
  await worker.idle()
  expect(await rowsOf('notes')).toEqual(['Lotte'])
  await worker.close()
})

test('inspectDatabase finds the log', async () => {
  const log = await emptyLog()
  expect((await inspectDatabase(database)).log).toMatchObject({ id: log.id })
})

test('a closed database, or one in a worker, is refused at once', async () => {
  const { waitReady } = database
  const closed = { waitReady, closed: true, exec() {}, isInTransaction: () => false }
  await expect(openPostgresLog(closed as never)).rejects.toMatchObject({ code: 'GOETHE_CLOSED' })
  const inWorker = { waitReady, closed: false, exec() {} }
  await expect(openPostgresLog(inWorker as never)).rejects.toThrow('PGliteWorker')
})

test('a retention before the first append holds for the topic', async () => {
  const log = await emptyLog()
  await log.setRetention('a', { count: 1 })
  await log.append('a', 'first')
  expect((await log.describe('a')).retention).toEqual({ count: 1 })
})
