import { EventLog } from '@goethe/core'
import type { ConsumerOptions, EventLogApi, ReadTopics } from '@goethe/core/internal/api'
import { describe, expect, test } from 'vitest'
import { steadyLevel } from '../../../core/tests-support/unsteady-level.js'
import { move, problemsOf } from '../../tests-support/exports.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { hasReleasedEngine, releaseWithSchema } from '../../tests-support/released-engine.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { nextOf, untilIdle } from '../../tests-support/workers.js'
import { upgradeSchema } from '../index.js'

const ordered = { orderBy: 'customer', inheritProgress: true, deadLetter: 'dead', maxAttempts: 3 }
const job = (payload: string, customer: string | number = payload) => ({
  payload,
  tags: [`customer:${customer}`],
})

/** Runs a worker up to a new job. The jobs of the customer 'stuck' stay behind the first of them. */
async function work(log: EventLogApi, topics: ReadTopics, options?: ConsumerOptions) {
  await log.append('jobs', job('last'))
  for await (const delivery of log.consumer(topics, 'worker', { ...ordered, ...options })) {
    const text = delivery.event.text()
    if (text === 'stuck') await delivery.postpone({ delayMs: 3_600_000 })
    else await (text === 'dead' ? delivery.nack({ permanent: true }) : delivery.ack())
    if (text === 'last') break
  }
}

describe.skipIf(!hasPostgres)('a consumer with a backlog', () => {
  const database = useDatabase(['autovacuum=off'])

  interface Change {
    readonly run: (log: EventLogApi) => Promise<unknown>
    readonly topics?: ReadTopics
    readonly length?: number
    readonly isOfFirstVersion?: boolean
  }

  const changes: Record<string, Change> = {
    'a removed topic': { topics: ['jobs', 'mails'], run: (log) => work(log, 'jobs') },
    'an added topic': { run: (log) => work(log, ['jobs', 'mails']) },
    'a new order': {
      run: (log) => nextOf(log.consumer('jobs', 'worker', { orderBy: 'region', hold: true })),
    },
    'a replay after an upgrade': {
      isOfFirstVersion: true,
      run: (log) => log.replayDeadLetters('dead'),
    },
    'the commit of a reader with a hold': {
      run: async (log) => {
        const [event] = await log.read('jobs', { from: 200, limit: 1 }).toArray()
        await log.cursor('jobs', 'worker', { hold: true }).commit(event!)
      },
    },
    'its deletion after a replay': {
      run: (log) => log.replayDeadLetters('dead').then(() => log.cursor('jobs', 'worker').delete()),
    },
    'the deletion of its topic': { length: 2000, run: (log) => log.deleteTopic('jobs') },
  }

  test.for(Object.entries(changes))(
    "does linear work for %s, and none of it under the log's lock",
    async ([, { run, topics = 'jobs', length = 300, isOfFirstVersion = false }], { skip }) => {
      skip(isOfFirstVersion && !hasReleasedEngine)
      const schema = database.newSchema()
      const writer = isOfFirstVersion
        ? await (await releaseWithSchema(1)).openPostgresLog(database.pool, { schema })
        : await database.open({ schema })
      await writer.append('jobs', [
        job('dead', 'stuck'),
        ...Array<object>(length).fill(job('stuck')),
      ])
      await work(writer, topics)
      await writer.close()
      const log = await database.open({ schema })
      // The trigger samples the changed deliveries. A session's counters also have its recent transactions.
      await database.pool.query(`
        create table ${schema}.samples (xid bigint, is_locked boolean, entries bigint);
        create function ${schema}.sample() returns trigger language plpgsql as $$ begin
          insert into ${schema}.samples select txid_current(),
            exists (select from pg_locks where pid = pg_backend_pid() and classid = '${schema}.log'::regclass),
            pg_stat_get_xact_tuples_returned('${schema}.lanes_pkey'::regclass);
          return null; end $$;
        create trigger sample after update or delete on ${schema}.deliveries for each row
          when (old.sequence % 50 = 0) execute function ${schema}.sample();
        create trigger sample_new after insert on ${schema}.deliveries for each row
          when (new.sequence % 50 = 0) execute function ${schema}.sample()`)
      await run(log)
      const { rows } = await database.pool.query(`select bool_or(is_locked) as is_locked,
        (max(entries) - min(entries))::int as entries from ${schema}.samples group by xid`)
      expect(rows).not.toEqual([])
      expect(rows.filter((row) => row.is_locked || row.entries > 10 * length)).toEqual([])
      expect(await problemsOf(log)).toEqual([])
    },
  )

  test('keeps its order through a new one if a replay waits beside its own event', async () => {
    const log = await database.open()
    await log.append('jobs', job('stuck'))
    await log.append('jobs', job('dead', 'stuck'))
    await log.append('jobs', job('later', 'stuck'))
    await work(log, 'jobs', { orderBy: 'region' })
    await log.cursor('jobs', 'worker').seek(1)
    const earlier = log.consumer('jobs', 'worker')
    for (let count = 0; count < 4; count++) await nextOf(earlier)
    await earlier.close()
    await log.replayDeadLetters('dead')
    const texts: string[] = []
    const worker = log.consumer('jobs', 'worker', { orderBy: 'topic' })
    await untilIdle(
      worker,
      worker.run((event) => void texts.push(event.text()), { concurrency: 5 }),
    )
    expect(texts).toEqual(['stuck', 'dead', 'dead', 'later', 'last'])
  })

  /** The source has finished every 67th job. Its heir has read only the first one. */
  async function inherit(log: EventLogApi, length: number): Promise<number[]> {
    const sequences = Array.from({ length }, (_, index) => index + 1)
    await log.append(
      'jobs',
      sequences.map((sequence) => job(sequence % 67 === 0 ? 'done' : 'stuck')),
    )
    const limitEach = { by: 'customer', concurrency: 1 }
    let left = Math.floor(length / 67)
    for await (const { event, ack } of log.consumer('jobs', 'worker', { limitEach })) {
      if (event.text() === 'stuck') continue
      await ack()
      if (--left === 0) break
    }
    await nextOf(heirOf(log))
    return sequences.filter((sequence) => sequence % 67 > 0)
  }

  function heirOf(log: EventLogApi) {
    return log.consumer(['jobs', 'mails'], 'worker', { inheritProgress: true })
  }

  test.skipIf(!hasReleasedEngine)(
    'leaves its heir exactly the open jobs, also after an upgrade and a move',
    async () => {
      const schema = database.newSchema()
      const { openPostgresLog } = await releaseWithSchema(2)
      await using earlier = await openPostgresLog(database.pool, { schema })
      const open = await inherit(earlier, 470)
      await earlier.close()
      await upgradeSchema(database.pool, { schema })
      const longest = `select max(cardinality(open_ids)) from ${schema}.inherited`
      expect((await database.pool.query(longest)).rows).toEqual([{ max: 200 }])
      const log = await database.open({ schema })
      await using moved = await EventLog.open(steadyLevel())
      await move(log, moved)
      for (const heir of [heirOf(log), heirOf(moved)]) {
        const seen: number[] = []
        await untilIdle(
          heir,
          heir.run(({ sequence }) => void seen.push(sequence)),
        )
        expect(seen.sort((a, b) => a - b)).toEqual(open)
      }
      expect((await database.pool.query(longest)).rows).toEqual([{ max: null }])
    },
  )

  test('costs its heir one short row for each event', async () => {
    const log = await database.open()
    const { schema } = log
    await inherit(log, 2010)
    const client = database.newPool({ max: 1 })
    await client.query('begin; set local enable_seqscan = off')
    await client.query(`select ${schema}.was_finished(c.number, e.topic, e.id)
      from ${schema}.cursors c, ${schema}.stored_events e where e.sequence between 1501 and 1510`)
    const read = `select idx_tup_fetch::int from pg_stat_xact_user_tables where relid = $1::regclass`
    const { rows } = await client.query(read, [`${schema}.inherited`])
    expect(rows[0].idx_tup_fetch).toBeLessThanOrEqual(20)
    const long = await client.query(
      `select from ${schema}.inherited where cardinality(open_ids) > 200`,
    )
    expect(long.rowCount).toBe(0)
  })
})
