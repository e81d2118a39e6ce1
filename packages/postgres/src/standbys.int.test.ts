import { join } from 'node:path'
import type { EventLogApi, GoetheError } from '@goethe/core'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { Projection, postgresStore } from '../../projections/src/index.js'
import { movablePool, queryOnce } from '../tests-support/connections.js'
import { faultyPool, lostConnection } from '../tests-support/faulty-pool.js'
import {
  PostgresServer,
  hasPostgres,
  postgresPrograms,
  runProgram,
} from '../tests-support/postgres-server.js'
import { promote, startStandby, synchronous } from '../tests-support/standby.js'
import { useBareDatabase } from '../tests-support/test-database.js'
import { type PostgresLog, type PostgresPool, openPostgresLog } from './index.js'

/** Only a hang meets this deadline. */
const patient = { deadlineMs: 150_000 }

const textsOf = async (log: PostgresLog, topic = 'a') =>
  (await log.read(topic).toArray()).map((event) => event.text())
const includes = async (log: PostgresLog, point: string) =>
  (await log.history({ includes: point })).includes

async function runScheduled(log: PostgresLog): Promise<void> {
  const [waiting] = await log.scheduled('a')
  await log.runScheduled('a', waiting!.position)
}

/** Appends in a transaction, and resolves after its COMMIT. */
async function commit(log: PostgresLog, pool: PostgresPool, text: string) {
  const client = await pool.connect()
  try {
    await client.query('begin')
    const staged = await log.within(client).append('a', text)
    await client.query('commit')
    return staged
  } catch (error) {
    await client.query('rollback')
    throw error
  } finally {
    client.release()
  }
}

/** The processes of a server whose commits wait for a standby. */
async function waitingIn(server: PostgresServer): Promise<number[]> {
  const text = "select pid from pg_stat_activity where wait_event = 'SyncRep'"
  return (await queryOnce<{ pid: number }>(server, text)).map(({ pid }) => pid)
}

/** Waits until a commit waits for the standby, and cancels that wait. Returns its process. */
async function cancelWait(server: PostgresServer): Promise<number> {
  await expect.poll(() => waitingIn(server)).toHaveLength(1)
  const [pid] = await waitingIn(server)
  await queryOnce(server, `select pg_cancel_backend(${pid})`)
  return pid!
}

/** Resolves to 'waits' if another commit than the cancelled one waits for the standby before the call ends. */
async function fateOf(call: Promise<unknown>, server: PostgresServer, cancelled?: number) {
  let fate: string | undefined
  call.then(
    () => (fate ??= 'acknowledged'),
    () => (fate ??= 'rejected'),
  )
  const waits = async () => (await waitingIn(server)).some((pid) => pid !== cancelled)
  await expect.poll(async () => (await waits()) || fate !== undefined).toBe(true)
  return fate ?? 'waits'
}

describe.skipIf(!hasPostgres)('a synchronous standby', () => {
  test('its promotion loses nothing, and an append whose answer was lost is stored once', async () => {
    await using primary = await PostgresServer.start([synchronous])
    await using standby = await startStandby(primary)
    await using movable = movablePool(primary)
    const pool = faultyPool(movable)
    await using log = await openPostgresLog(pool, patient)
    const live = log.read('a', { follow: true, limit: 4 }).toArray()
    await log.append('a', '1', { idempotencyKey: 'k' })
    const { receipt } = await commit(log, movable, '2')
    await log.schedule('a', 'later', { key: 'later', delayMs: 3_600_000 })
    for await (const delivery of log.consumer('a', 'billing')) {
      await delivery.ack()
      break
    }
    const { point } = await log.history()

    pool.intercept = async (text, run) => {
      if (!text.includes('.append(')) return run()
      pool.intercept = (_text, next) => next()
      await run()
      await primary.stop('crash')
      await promote(standby)
      movable.moveTo(standby)
      throw lostConnection()
    }
    expect(await log.append('a', '3', { expect: 2 })).toMatchObject({ firstSequence: 3 })

    expect(await receipt()).toMatchObject({ firstSequence: 2 })
    expect(await log.append('a', '1', { idempotencyKey: 'k' })).toMatchObject({ repeated: true })
    await runScheduled(log)
    expect(await textsOf(log)).toEqual(['1', '2', '3', 'later'])
    expect((await live).map((event) => event.text())).toEqual(['1', '2', '3', 'later'])
    expect(await log.cursors()).toMatchObject([{ consumer: 'billing', lag: 3 }])
    expect(await includes(log, point)).toBe(true)
  })

  test('readers do not see an append that it lacks, which is stored once after its promotion', async () => {
    await using primary = await PostgresServer.start([synchronous])
    await using standby = await startStandby(primary)
    await using pool = movablePool(primary)
    await using log = await openPostgresLog(pool, patient)
    await log.append('a', '1')
    await standby.stop()
    const appended = log.append('a', '2', { expect: 1 })
    await expect.poll(() => waitingIn(primary)).toHaveLength(1)
    expect(await textsOf(log)).toEqual(['1'])
    const { point } = await log.history()

    await primary.stop('crash')
    // The retries first meet a server that is down, and then one that refuses writes.
    pool.moveTo(standby)
    await standby.resume()
    await promote(standby)
    expect(await appended).toMatchObject({ firstSequence: 2, repeated: false })
    expect(await textsOf(log)).toEqual(['1', '2'])
    expect(await includes(log, point)).toBe(true)
  })

  test('a cancelled wait for it acknowledges neither an append nor a receipt', async () => {
    await using primary = await PostgresServer.start([synchronous])
    await using standby = await startStandby(primary)
    // PostgreSQL reports the cancellation only by a warning, which this setting would hide.
    await using pool = movablePool(primary, { options: '-c client_min_messages=error' })
    await using log = await openPostgresLog(pool, patient)

    await standby.stop()
    const appended = log.append('a', '1')
    const ofAppend = await fateOf(appended, primary, await cancelWait(primary))
    await standby.resume()
    expect(await appended).toMatchObject({ firstSequence: 1 })

    await standby.stop()
    const committed = commit(log, pool, '2')
    await cancelWait(primary)
    const received = (await committed).receipt()
    const ofReceipt = await fateOf(received, primary)
    expect({ ofAppend, ofReceipt }).toEqual({ ofAppend: 'waits', ofReceipt: 'waits' })

    await primary.stop('crash')
    await standby.resume()
    await promote(standby)
    pool.moveTo(standby)
    await expect(received).rejects.toMatchObject({ code: 'GOETHE_ABORTED' })
    expect(await textsOf(log)).toEqual(['1'])
  })
})

describe.skipIf(!hasPostgres)('replicas and dumps', () => {
  const database = useBareDatabase()
  let names = 0

  /** The read model is in the file's own database, so it outlasts the log's. */
  async function catchUp(log: PostgresLog, name: string): Promise<void> {
    await using projection = new Projection(log as unknown as EventLogApi, 'a', {
      store: postgresStore(database.pool, name),
      apply: () => undefined,
    })
    await projection.catchUp()
  }

  /** Dumps the log's schema now, and returns a pool of a new database into which the dump was restored. */
  async function restoredDump(schema: string): Promise<PostgresPool> {
    const { address, folder } = database.server
    const name = `restored_${++names}`
    const [file, target] = [join(folder, `${name}.dump`), address.replace(/postgres$/, name)]
    const run = (program: string, ...args: string[]) =>
      runProgram(join(postgresPrograms!, program), args)
    await run('pg_dump', '--format=custom', `--schema=${schema}`, `--file=${file}`, address)
    await database.pool.query(`create database ${name}`)
    await run('pg_restore', '--exit-on-error', `--dbname=${target}`, file)
    return database.newPool({ connectionString: target })
  }

  /** What a copy with only the event '1' says about itself, before and after it takes other events. */
  async function verdictsOf(copy: PostgresLog, shared: string, lost: string, projection: string) {
    const verdict = async () => ({
      includesShared: await includes(copy, shared),
      includesLost: await includes(copy, lost),
      projection: await catchUp(copy, projection).catch(({ code }: GoetheError) => code),
    })
    const before = await verdict()
    await copy.append('a', ['other 2', 'other 3'], { expect: 1 })
    return [before, await verdict()]
  }

  const branched = {
    includesShared: true,
    includesLost: false,
    projection: 'GOETHE_EVENT_NOT_FOUND',
  }

  async function newStandby(): Promise<PostgresServer> {
    const standby = await startStandby(database.server)
    onTestFinished(() => standby[Symbol.asyncDispose]())
    return standby
  }

  test('a replica serves reads and live reads, and refuses changes', async () => {
    const log = await database.open()
    await log.append('a', '1')
    const pool = database.newPool({ connectionString: (await newStandby()).address })
    const replica = await database.open({ schema: log.schema }, pool)
    const errors: unknown[] = []
    replica.on('error', (error) => errors.push(error))
    expect(await textsOf(replica)).toEqual(['1'])
    const live = replica.read('a', { follow: true, limit: 3 }).toArray()
    await log.append('a', '2')
    await commit(log, database.pool, '3')
    expect((await live).map((event) => event.text())).toEqual(['1', '2', '3'])
    expect(await replica.topics()).toEqual(await log.topics())
    expect(await includes(replica, (await log.history()).point)).toBe(true)

    const refusal = {
      code: 'GOETHE_READ_ONLY',
      message: expect.stringMatching(/replica or read-only; connect to the primary/),
    }
    await expect(replica.append('a', '4')).rejects.toMatchObject(refusal)
    await expect(replica.schedule('a', '4', { key: 'k', delayMs: 0 })).rejects.toMatchObject(
      refusal,
    )
    await expect(replica.consumer('a', 'billing').run(() => {})).rejects.toMatchObject(refusal)
    await expect(commit(replica, pool, '4')).rejects.toMatchObject(refusal)
    const other = database.newPool(pool.options)
    await expect(openPostgresLog(other, { schema: 'missing' })).rejects.toMatchObject(refusal)
    expect(errors).toEqual([])
  })

  test('catchUp up to a receipt waits until a lagging replica has that append', async () => {
    const log = await database.open()
    await log.append('a', '1')
    const standby = await newStandby()
    const pool = database.newPool({ connectionString: standby.address })
    const replica = await database.open({ schema: log.schema }, pool)
    const applied: string[] = []
    await using projection = new Projection(replica as unknown as EventLogApi, 'a', {
      store: postgresStore(database.pool, 'of_replica'),
      apply: (events) => void applied.push(...events.map((event) => event.text())),
    })
    await projection.catchUp()
    await queryOnce(standby, 'select pg_wal_replay_pause()')
    const pauseState = () => queryOnce(standby, 'select pg_get_wal_replay_pause_state() as state')
    await expect.poll(pauseState).toEqual([{ state: 'paused' }])
    const upTo = await log.append('a', '2')
    const status = replica.status.bind(replica)
    // The replica goes on only after the projection has seen that it is behind.
    vi.spyOn(replica, 'status').mockImplementation(async () => {
      const seen = await status()
      await queryOnce(standby, 'select pg_wal_replay_resume()')
      return seen
    })
    await projection.catchUp({ upTo })
    expect(applied).toEqual(['1', '2'])
  })

  test('an export that a replica ends names the setting that prevents it', async () => {
    const log = await database.open()
    await log.append('a', '1')
    const standby = await newStandby()
    await queryOnce(standby, 'alter system set max_standby_streaming_delay = 0')
    await queryOnce(standby, 'select pg_reload_conf()')
    const pool = database.newPool({ connectionString: standby.address })
    const replica = await database.open({ schema: log.schema }, pool)
    const idleSql = "select from pg_stat_activity where state = 'idle in transaction'"
    let conflict: Promise<void> | undefined
    async function causeConflict(): Promise<void> {
      // The replica must take this lock too, and ends the transactions that have read the table.
      await database.pool.query(
        `do $$ begin lock "${log.schema}".log, "${log.schema}".marks, "${log.schema}".topics; end $$`,
      )
      await log.append('a', '2')
      await expect.poll(() => queryOnce(standby, idleSql)).toEqual([])
    }
    await expect(replica.exportTo(() => (conflict ??= causeConflict()))).rejects.toMatchObject({
      code: 'GOETHE_UNAVAILABLE',
      message: expect.stringContaining('max_standby_streaming_delay'),
    })
  })

  test('the promotion of a lagging standby begins a new history', async () => {
    const log = await database.open()
    await log.append('a', '1')
    const { point: shared } = await log.history()
    const standby = await newStandby()
    await queryOnce(standby, "alter system set primary_conninfo = ''")
    await standby.stop()
    await log.append('a', '2')
    const { point: lost } = await log.history()
    await catchUp(log, 'of_standby')

    await standby.resume()
    await promote(standby)
    const pool = database.newPool({ connectionString: standby.address })
    const promoted = await database.open({ schema: log.schema }, pool)
    expect(await verdictsOf(promoted, shared, lost, 'of_standby')).toEqual([branched, branched])
  })

  test('a restored dump that lacks later events begins a new history', async () => {
    const log = await database.open()
    await log.append('a', '1')
    const { point: shared } = await log.history()
    const pool = await restoredDump(log.schema)
    await log.append('a', '2')
    const { point: lost } = await log.history()
    await catchUp(log, 'of_dump')
    const restored = await database.open({ schema: log.schema }, pool)
    expect(await verdictsOf(restored, shared, lost, 'of_dump')).toEqual([branched, branched])
  })

  test('a complete dump continues the history, and takes appends and transactions', async () => {
    const log = await database.open()
    await log.append('a', '1', { idempotencyKey: 'k' })
    const { point: first } = await log.history()
    await commit(log, database.pool, '2')
    await log.schedule('a', 'later', { key: 'later', delayMs: 3_600_000 })
    await catchUp(log, 'of_complete_dump')
    const { point: last } = await log.history()

    const pool = await restoredDump(log.schema)
    const restored = await database.open({ schema: log.schema, createSchema: false }, pool)
    expect(await includes(restored, last)).toBe(true)
    expect(await restored.append('a', '1', { idempotencyKey: 'k' })).toMatchObject({
      repeated: true,
    })
    await restored.append('a', '3', { expect: 2 })
    expect(await (await commit(restored, pool, '4')).receipt()).toMatchObject({ firstSequence: 4 })
    await runScheduled(restored)
    expect(await textsOf(restored)).toEqual(['1', '2', '3', '4', 'later'])
    expect([await includes(restored, first), await includes(restored, last)]).toEqual([true, true])
    await catchUp(restored, 'of_complete_dump')
    expect(await includes(log, (await restored.history()).point)).toBe(false)
  })
})
