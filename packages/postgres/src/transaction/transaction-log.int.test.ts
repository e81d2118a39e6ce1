import { type AppendOptions, ArgumentError, type GoetheError } from '@goethe/core'
import type { Client, Pool, PoolClient } from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { Pgbouncer, hasPgbouncer } from '../../tests-support/pgbouncer.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { untilInTime } from '../../tests-support/short-deadlines.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { type PostgresLog, errorOfCommit } from '../index.js'
import { transactionCallsMax } from '../limits.js'

const later = { delayMs: 3_600_000 }
const failureOf = (promise: Promise<unknown>): Promise<GoetheError> =>
  promise.then(
    () => expect.unreachable(),
    (error: GoetheError) => error,
  )
const textsOf = async (log: PostgresLog, topic: string): Promise<string[]> =>
  (await log.read(topic).toArray()).map((event) => event.text())
const keysOf = async (log: PostgresLog, topic: string): Promise<string[]> =>
  (await log.scheduled(topic)).map(({ key }) => key).sort()

describe.skipIf(!hasPostgres)('within a transaction', () => {
  const database = useDatabase()

  async function begin(level = 'read committed', pool: Pool = database.pool): Promise<PoolClient> {
    const client = await pool.connect()
    client.on('error', () => undefined)
    onTestFinished(() => client.release(true))
    await client.query(`begin isolation level ${level}`)
    return client
  }

  async function untilWaiting(count: number): Promise<void> {
    const waiting = async (): Promise<unknown> =>
      (await database.pool.query('select from pg_locks where not granted')).rowCount
    await expect.poll(waiting, { interval: 5 }).toBe(count)
  }

  describe('calls', () => {
    test("refuse a '*' in a condition, unless it is part of a name", async () => {
      const log = await database.open()
      await log.append('order-1', 'paid')
      await log.schedule('order*', 'x', { key: 'first', ...later })
      const client = await begin()
      const events = log.within(client)
      const unless = { in: 'order-*' }
      for (const call of [
        () => events.append('mails', 'x', { unless }),
        () => events.appendAll([{ topic: 'mails', payloads: 'x', unless }]),
        () => events.schedule('mails', 'x', { key: 'reminder', unless, ...later }),
      ])
        expect((await failureOf(call())).code).toBe('GOETHE_TOPIC_NOT_FOUND')
      await Promise.all([
        events.append('mails', 'one', { unless: { in: 'order*' } }),
        events.append('mails', 'two'),
      ])
      await client.query('commit')
      expect(await textsOf(log, 'mails')).toEqual(['one', 'two'])
    })

    test('take effect in their order at COMMIT', async () => {
      const log = await database.open()
      await log.schedule('jobs', 'old', { key: 'old', ...later })
      const client = await begin()
      const events = log.within(client)
      const bytes = Uint8Array.from({ length: 256 }, (_, index) => index)
      const first = await events.append('a', ['one', 'two'], { expect: 0 })
      const job = await events.schedule('jobs', 'kept', { key: 'kept', ...later })
      await events.schedule('jobs', 'dropped', { key: 'dropped', ...later })
      await events.schedule('jobs', 'yearly', { key: 'yearly', cron: '0 0 1 1 *' })
      await events.unschedule('jobs', 'dropped')
      const all = await events.appendAll([
        { topic: 'a', payloads: 'three', expect: 2, unschedule: [{ topic: 'jobs', key: 'old' }] },
        { topic: 'b', payloads: bytes },
      ])
      expect([await log.topics(), await keysOf(log, 'jobs')]).toEqual([[], ['old']])
      await client.query('commit')

      const stored = await log.read('a').toArray()
      expect(stored.map((event) => event.text())).toEqual(['one', 'two', 'three'])
      expect([...(await log.read('b').toArray())[0]!.payload]).toEqual([...bytes])
      expect((await log.scheduled('jobs')).map((event) => event.text()).sort()).toEqual([
        'kept',
        'yearly',
      ])
      expect(await first.receipt()).toMatchObject({
        firstId: stored[0]!.id,
        count: 2,
        repeated: false,
      })
      expect(await all.receipt()).toMatchObject([
        { topic: 'a', firstSequence: 3 },
        { topic: 'b', firstSequence: 1 },
      ])
      expect(await job.receipt()).toBeUndefined()
      expect((await client.query(`select from ${log.schema}.staged`)).rowCount).toBe(0)
    })

    test('store the entries of an appendAll in their order if a topic comes again', async () => {
      const log = await database.open()
      const client = await begin()
      const entries = ['a', 'b', 'a'].map((topic, index) => ({ topic, payloads: `${index}` }))
      await log.within(client).appendAll(entries)
      await client.query('commit')
      expect(await textsOf(log, '*')).toEqual(['0', '1', '2'])
    })

    test('keep the content of events out of the text of statements', async () => {
      const log = await database.open()
      const client = await begin()
      const texts: string[] = []
      const events = log.within({
        query: (text, values) => (texts.push(text), client.query(text, values)),
      })
      await events.append('secret', { type: 'secret', tags: ['secret'], data: 'secret' })
      expect(texts).toEqual([expect.not.stringContaining('secret')])
    })

    test.each(['append', 'schedule'])(
      'to %s commit durably, and in a session that skips triggers',
      async (method) => {
        const log = await database.open()
        const client = await begin()
        // The trigger on `calls` runs last, and notes the setting with which the transaction commits.
        await client.query(`
        create table ${log.schema}.seen (setting text);
        create function ${log.schema}.see() returns trigger language plpgsql as $$ begin
          insert into ${log.schema}.seen values (current_setting('synchronous_commit')); return null; end $$;
        create constraint trigger see after insert on ${log.schema}.calls initially deferred
          for each row execute function ${log.schema}.see();
        alter table ${log.schema}.calls enable always trigger see;
        set local synchronous_commit = off; set local session_replication_role = replica`)
        if (method === 'append') await log.within(client).append('a', 'one')
        else await log.within(client).schedule('a', 'one', { key: 'one', ...later })
        await client.query('commit')
        expect(
          (await client.query(`select distinct setting from ${log.schema}.seen`)).rows,
        ).toEqual([{ setting: 'on' }])
      },
    )

    test('are refused without a transaction, and store nothing', async () => {
      const log = await database.open()
      const client = await begin()
      await client.query('commit')
      for (const outside of [client, database.pool]) {
        const events = log.within(outside)
        const refusal = {
          code: 'GOETHE_INVALID_ARGUMENT',
          message: expect.stringContaining('not in a transaction'),
        }
        expect(await failureOf(events.append('a', 'one'))).toMatchObject(refusal)
        expect(
          await failureOf(events.schedule('a', 'one', { key: 'one', ...later })),
        ).toMatchObject(refusal)
      }
      expect([await log.topics(), await keysOf(log, 'a')]).toEqual([[], []])
    })

    test.skipIf(!hasPgbouncer)(
      'work through a pooler, for a role that is no superuser',
      async () => {
        await database.pool.query(
          'create role shop login; grant create on database postgres to shop',
        )
        await using pooler = await Pgbouncer.start(database.server, 'shop')
        const pool = database.newPool({ connectionString: pooler.address })
        await using log = await database.open({ schema: database.newSchema() }, pool)
        await expect(log.within(pool).append('a', 'one')).rejects.toThrow('not in a transaction')
        const client = await pool.connect()
        await client.query('begin')
        const { receipt } = await log.within(client).append('a', 'one')
        await client.query('commit')
        client.release()
        expect(await receipt()).toMatchObject({ firstSequence: 1 })
      },
    )

    test('are refused in a database without this log', async () => {
      const log = await database.open()
      await database.pool.query('create database other')
      const pool = database.newPool({
        connectionString: database.server.address.replace(/postgres$/, 'other'),
      })
      const append = async (): Promise<GoetheError> => {
        const client = await pool.connect()
        await client.query('begin')
        return failureOf(log.within(client).append('a', 'one')).finally(() => client.release(true))
      }
      expect((await append()).message).toContain("does not have the log's schema")
      await database.open({ schema: log.schema }, pool)
      expect((await append()).message).toContain('another log')
    })

    test('with wrong arguments leave the transaction usable', async () => {
      const log = await database.open()
      const client = await begin()
      const events = log.within(client)
      expect(() => log.within({} as never)).toThrow(ArgumentError)
      await expect(log.within(async () => undefined).append('a', 'x')).rejects.toThrow(
        ArgumentError,
      )
      await expect(events.append('a', [], { idempotencyKey: 'key' })).rejects.toThrow(ArgumentError)
      await expect(events.append('a', 'x', { expect: -1 })).rejects.toThrow(ArgumentError)
      const aborted = events.append('a', 'x', { signal: AbortSignal.abort() })
      expect(await failureOf(aborted)).toMatchObject({ code: 'GOETHE_ABORTED' })
      await events.append('a', 'one')
      await client.query('commit')
      expect(await textsOf(log, 'a')).toEqual(['one'])
    })

    test('are limited in a transaction that appends', async () => {
      const log = await database.open()
      const client = await begin()
      for (let n = 0; n <= transactionCallsMax; n++) await log.within(client).append('a', 'x')
      expect(errorOfCommit(await failureOf(client.query('commit')))).toMatchObject({
        code: 'GOETHE_LIMIT',
      })
    })
  })

  describe('locks', () => {
    test('are not taken before COMMIT, even if all constraints are immediate', async () => {
      const log = await database.open()
      const client = await begin()
      await log.within(client).append('a', 'stalled')
      await client.query('set constraints all immediate')
      await log.within(client).schedule('jobs', 'stalled', { key: 'job', ...later })
      await log.append('a', 'other', {
        schedule: [{ topic: 'jobs', event: 'other', key: 'job', ...later }],
      })
      await client.query('commit')
      expect(await textsOf(log, 'a')).toEqual(['other', 'stalled'])
      expect((await log.scheduled('jobs')).map((event) => event.text())).toEqual(['stalled'])
    })

    test('are not held while a deferred constraint of the application waits', async () => {
      const log = await database.open()
      await database.pool.query('create table names (name text unique initially deferred)')
      const [stalled, client] = [await begin(), await begin()]
      await stalled.query("insert into names values ('faust')")
      await log.within(client).append('a', 'waited')
      await client.query("insert into names values ('faust')")
      const committed = client.query('commit')
      await untilWaiting(1)
      await log.append('a', 'other')
      await stalled.query('rollback')
      await committed
      expect(await textsOf(log, 'a')).toEqual(['other', 'waited'])
    })

    test.each(['read committed', 'repeatable read', 'serializable'])(
      'leave out that of the log if a transaction only schedules, under %s',
      async (level) => {
        const log = await database.open()
        await (await begin()).query(`select ${log.schema}.lock_log()`)
        const clients = [await begin(level), await begin(level), await begin(level)]
        for (const [index, client] of clients.entries()) {
          await log.within(client).schedule('jobs', 'job', { key: `job-${index}`, ...later })
        }
        for (const client of clients) await client.query('commit')
        expect(await keysOf(log, 'jobs')).toEqual(['job-0', 'job-1', 'job-2'])
      },
    )

    test('begin with that of the log if a transaction schedules and then appends', async () => {
      const log = await database.open()
      await log.schedule('jobs', 'old', { key: 'job', ...later })
      const [holder, client] = [await begin(), await begin()]
      await holder.query(`select ${log.schema}.lock_log()`)
      await log.within(client).unschedule('jobs', 'job')
      await log.within(client).append('a', 'one')
      const committed = client.query('commit')
      await untilWaiting(1)
      expect(
        (await holder.query(`select from ${log.schema}.waiting for update nowait`)).rowCount,
      ).toBe(1)
      await holder.query('commit')
      await committed
      expect(await keysOf(log, 'jobs')).toEqual([])
    })

    test('need READ COMMITTED for an append, which the call itself says', async () => {
      const log = await database.open()
      const client = await begin('repeatable read')
      expect(await failureOf(log.within(client).append('a', 'one'))).toMatchObject({
        code: 'GOETHE_INVALID_ARGUMENT',
        message: expect.stringMatching(/READ COMMITTED.*REPEATABLE READ/),
      })
    })
  })

  describe('a refusal', () => {
    async function refusalOf(
      log: PostgresLog,
      payload: string,
      options: AppendOptions,
    ): Promise<GoetheError> {
      const client = await begin()
      const before = await log.within(client).append('before', 'one')
      await log.within(client).append('a', payload, options)
      const error = await failureOf(client.query('commit'))
      expect(JSON.stringify(error)).not.toContain(payload)
      expect(await failureOf(before.receipt())).toMatchObject({ code: 'GOETHE_ABORTED' })
      expect(await log.topics()).toEqual(['a'])
      return errorOfCommit(new Error('Failed query: commit', { cause: error })) as GoetheError
    }

    test('fails the COMMIT with the error of log.append', async () => {
      const log = await database.open()
      await log.append('a', 'first', { idempotencyKey: 'key' })
      await log.append('a', 'second', { producer: { id: 'p', sequence: 1 } })
      const conditions: AppendOptions[] = [
        { expect: 1 },
        { expect: 7n },
        { unless: {} },
        { idempotencyKey: 'key' },
        { producer: { id: 'p', sequence: 5 } },
      ]
      for (const options of conditions) {
        const { code, message, details } = await failureOf(log.append('a', 'content', options))
        expect(await refusalOf(log, 'content', options)).toMatchObject({ code, message, details })
      }
    })

    test('follows a repetition too', async () => {
      const log = await database.open()
      for (const options of [{ idempotencyKey: 'key' }, { producer: { id: 'p', sequence: 1 } }]) {
        await log.append('a', 'content', options)
        const { code, details } = await refusalOf(log, 'content', options)
        expect([code, details]).toEqual([
          'GOETHE_CONFLICT',
          { topic: 'a', ...(options.idempotencyKey && { idempotencyKey: 'key', repeated: true }) },
        ])
      }
    })

    test.each([undefined, { visible: 'afterCommit' } as const])(
      'says that a key is repeated only if the log has the same append, with %j',
      async (options) => {
        const log = await database.open()
        await log.append('a', 'stored', { idempotencyKey: 'old' })
        const detailsOf = async (idempotencyKey: string, ...payloads: string[]) => {
          const client = await begin()
          for (const payload of payloads)
            await log.within(client, options).append('a', payload, { idempotencyKey })
          return (errorOfCommit(await failureOf(client.query('commit'))) as GoetheError).details
        }
        const old = { topic: 'a', idempotencyKey: 'old' }
        expect(await detailsOf('old', 'stored')).toEqual({ repeated: true, ...old })
        expect(await detailsOf('old', 'other')).toEqual(old)
        expect(await detailsOf('new', 'twice', 'twice')).toEqual({ ...old, idempotencyKey: 'new' })
      },
    )

    test('meets all but one of the transactions that race', async () => {
      const log = await database.open()
      const clients = [await begin(), await begin(), await begin()]
      for (const client of clients) await log.within(client).append('a', 'one', { unless: {} })
      const commits = await Promise.allSettled(clients.map((client) => client.query('commit')))
      expect(commits.map(({ status }) => status).sort()).toEqual([
        'fulfilled',
        'rejected',
        'rejected',
      ])
      expect(await textsOf(log, 'a')).toEqual(['one'])
    })

    test('is the only error that errorOfCommit changes', async () => {
      const errors = [
        await failureOf(database.pool.query('select 1 / 0')),
        new Error('x'),
        undefined,
      ]
      for (const error of errors) expect(errorOfCommit(error)).toBe(error)
    })
  })

  describe('a receipt', () => {
    test('tells a rollback to a savepoint from the calls that stay', async () => {
      const log = await database.open()
      const client = await begin()
      const kept = await log.within(client).append('a', 'kept')
      await client.query('savepoint before')
      const undone = await log.within(client).append('a', 'undone')
      await client.query('rollback to before')
      const last = await log.within(client).append('a', 'last', { expect: 1 })
      const waiting = kept.receipt()
      await client.query('commit')
      expect([(await waiting).firstSequence, (await last.receipt()).firstSequence]).toEqual([1, 2])
      expect(await failureOf(undone.receipt())).toMatchObject({
        code: 'GOETHE_ABORTED',
        message: expect.stringContaining('savepoint'),
      })
    })

    test.each([1, 2])(
      'gives up before COMMIT with a pool of %i, and answers afterwards',
      async (max) => {
        const { schema } = await database.open()
        const pool = database.newPool({ max })
        const log = await untilInTime(() => database.open({ schema, deadlineMs: 2000 }, pool))
        const client = await pool.connect()
        await client.query('begin')
        const { receipt } = await log.within(client).append('a', 'one')
        const failure = await failureOf(receipt())
        await client.query('commit')
        client.release()
        expect(failure).toMatchObject({
          code: 'GOETHE_OUTCOME_UNKNOWN',
          message: expect.stringContaining('after COMMIT'),
        })
        expect(await untilInTime(receipt)).toMatchObject({ firstSequence: 1 })
      },
    )

    test('has an unknown outcome if the log closes, and ends a loop of retries', async () => {
      const log = await database.open()
      const client = await begin()
      const { receipt } = await log.within(client).append('a', 'one')
      await client.query('commit')
      await log.close()
      const cause = { code: 'GOETHE_CLOSED' }
      expect(await failureOf(receipt())).toMatchObject({ code: 'GOETHE_OUTCOME_UNKNOWN', cause })
      expect(await failureOf(receipt())).toMatchObject(cause)
    })

    test('settles a COMMIT whose connection is lost', async () => {
      const log = await database.open()
      const [holder, client] = [await begin(), await begin()]
      await holder.query(`select ${log.schema}.lock_log()`)
      const { receipt } = await log.within(client).append('a', 'one')
      const lost = failureOf(client.query('commit'))
      await untilWaiting(1)
      ;(client as unknown as Client).connection.stream.destroy()
      await lost
      const settled = receipt()
      await holder.query('commit')
      expect(await settled).toMatchObject({ firstSequence: 1 })
    })

    test('wakes the readers and the due events of its process', async () => {
      const log = await database.open({ pollIntervalMs: 3_600_000 })
      const reader = log.read(['a', 'jobs'], { follow: true })[Symbol.asyncIterator]()
      for (const topic of ['a', 'jobs']) {
        const next = reader.next()
        const client = await begin()
        const events = log.within(client)
        const staged = await (topic === 'a'
          ? events.append(topic, 'one')
          : events.schedule(topic, 'one', { key: 'job', delayMs: 0 }))
        await client.query('commit')
        await staged.receipt()
        expect((await next).value).toMatchObject({ topic })
      }
      await reader.return?.()
    })

    test('does not take a forgotten answer for a rollback', async () => {
      const log = await database.open()
      const client = await begin()
      const { receipt } = await log
        .within(async (strings, ...values) => {
          const { rows } = await client.query(
            strings.reduce((text, part, n) => `${text}$${n}${part}`),
            values,
          )
          return [{ answer: JSON.stringify({ ...JSON.parse(rows[0].answer), at: '2000-01-01' }) }]
        })
        .append('a', 'one')
      await client.query(`commit; delete from ${log.schema}.calls`)
      expect(await failureOf(receipt())).toMatchObject({ code: 'GOETHE_OUTCOME_UNKNOWN' })
    })

    test('tells that a crash of the database has ended the transaction', async () => {
      const log = await database.open()
      const { receipt } = await log.within(await begin()).append('a', 'one')
      await database.server.stop('crash')
      await database.server.resume()
      expect(await failureOf(receipt())).toMatchObject({ code: 'GOETHE_ABORTED' })
    })
  })
})
