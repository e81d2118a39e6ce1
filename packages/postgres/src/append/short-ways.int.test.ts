import type { AppendOptions, NewEvent } from '@goethe/core/internal/api'
import { describe, expect, test } from 'vitest'
import { begin, commit, leave } from '../../tests-support/pending.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import type { PostgresLog, WithinOptions } from '../index.js'
import { appendAt } from '../../../core/conformance/arrivals.js'
import { manualClock } from '@goethe/core/testing'

type Call = [topic: string, events: NewEvent | NewEvent[], options?: AppendOptions]
type Way = (log: PostgresLog, calls: Call[]) => Promise<unknown[]>

const start = 1_800_000_000_000_000_000n
const tagged = (...tags: string[]): NewEvent => ({ type: 'Noted', tags, data: tags })
const unlessTag = (tag: string, after?: bigint) => ({ unless: { match: { tags: [tag] }, after } })
const outcomeOf = (receipt: Promise<unknown>) =>
  receipt.catch(({ code, message }) => `${code}: ${message}`)

/** These calls hold after `stock`. */
const usual: Call[] = [
  ['new', [tagged('a:1', 'b:1'), { data: 'é', metadata: { n: 1 } }], { expect: 0 }],
  ['two', tagged('a:2'), { expect: 2 }],
  ['two', tagged('a:3'), { expect: 'exists', ...unlessTag('a:3', start) }],
  ['first', tagged(), { unless: {} }],
  ['again', tagged(), { expect: start + 5n }],
  ['new', tagged()],
]

/** Each list follows the usual calls, with which it may conflict. */
const doubtful: Record<string, Call[]> = {
  'a wrong sequence': [['one', tagged(), { expect: 2 }]],
  'a wrong id': [['one', tagged(), { expect: start }]],
  'a missing topic': [['missing', tagged(), { expect: 'exists' }]],
  'a sequence that an earlier call has passed': [['two', tagged(), { expect: 2 }]],
  'a stored tag': [['two', tagged(), unlessTag('stored:1')]],
  'a tag of an earlier call': [['new', tagged('b:1'), unlessTag('b:1')]],
  'an event of the topic': [['one', tagged(), { unless: {} }]],
  'an event of an earlier call': [['first', tagged(), { unless: {} }]],
  'an event of another topic': [['missing', tagged(), { unless: { in: '*' } }]],
  'a deleted topic': [['again', tagged(), { expect: 'exists', ...unlessTag('c:1', start + 4n) }]],
  'an emptied topic': [['trimmed', tagged()]],
  'an emptied topic that should be new': [['trimmed', tagged(), { expect: 0 }]],
  'a used key': [['one', tagged('stored:2'), { idempotencyKey: 'used' }]],
  'a given time': [['one', tagged(), { time: start + 100n }]],
  'a producer': [['one', tagged(), { producer: { id: 'shop', sequence: 1 } }]],
  'no events': [['one', [], { expect: 1 }]],
  'a schedule': [['one', tagged(), { schedule: [{ key: 'k', event: 'x', delayMs: 1e9 }] }]],
}

describe.skipIf(!hasPostgres)('the short ways of appends', () => {
  const database = useDatabase()

  const oneByOne =
    (append: (log: PostgresLog, call: Call) => Promise<unknown>): Way =>
    async (log, calls) => {
      const outcomes = []
      for (const call of calls) outcomes.push(await outcomeOf(append(log, call)))
      return outcomes
    }
  /** With `isJoined`, the transaction has a second call, which changes nothing. */
  const inTransaction = (options?: WithinOptions, isJoined = false): Way =>
    oneByOne(async (log, call) => {
      const client = await database.pool.connect()
      try {
        await client.query('begin')
        const { receipt } = await log.within(client, options).append(...call)
        if (isJoined) await log.within(client).unschedule('other', 'missing')
        await commit(client)
        return await receipt()
      } catch (error) {
        // The log shares the pool, and must not get a connection with an open transaction.
        await client.query('rollback')
        throw error
      } finally {
        client.release()
      }
    })
  const ways: Record<string, Way> = {
    'a lone append': oneByOne((log, call) => log.append(...call)),
    'a batch': (log, calls) => Promise.all(calls.map((call) => outcomeOf(log.append(...call)))),
    'a transaction': inTransaction(),
  }

  /** The clock stands still, so each id must follow the last one instead of the time. */
  function openLog() {
    const clock = { now: () => start, setTimer: () => () => undefined }
    return database.open({ clock, holdScheduled: true })
  }

  async function stock(log: PostgresLog) {
    await log.append('two', [tagged('stored:1'), tagged()])
    await log.append('one', tagged('stored:2'), { idempotencyKey: 'used' })
    await log.append('trimmed', tagged())
    await log.trim('trimmed', { before: 'end' })
    await log.append('again', tagged())
    await log.deleteTopic('again')
    await log.append('again', tagged())
  }

  const rowsOf = async ({ schema }: { schema: string }) =>
    Promise.all(
      ['stored_events', 'tags', 'topics', 'producers'].map(
        async (table) =>
          (await database.pool.query(`select t::text from ${schema}.${table} t order by 1`)).rows,
      ),
    )

  async function resultOf(log: PostgresLog & { schema: string }, way: Way, calls: Call[]) {
    const tables = ['stored_events', 'tags', 'topics', 'producers', 'marks', 'removals', 'waiting']
    await database.pool.query(tables.map((name) => `delete from ${log.schema}.${name}`).join(';'))
    await stock(log)
    return { outcomes: await way(log, [...usual, ...calls]), rows: await rowsOf(log) }
  }

  test.each(Object.keys(ways))('%s with usual conditions needs no loop', async (way) => {
    const log = await openLog()
    await stock(log)
    // Only the loop of `write` calls this function.
    await database.pool.query(`
      create or replace function ${log.schema}.refusal(parts ${log.schema}.part[], known jsonb[],
        known_id bigint, last_id bigint, now bigint, time_max bigint)
      returns jsonb language sql as $$ select '{"part": 0, "deleted": true}'::jsonb $$`)
    const outcomes = await ways[way]!(log, usual)
    expect(outcomes).toMatchObject([2, 3, 4, 1, 2, 3].map((lastSequence) => ({ lastSequence })))
    expect(await log.read('*', { from: start + 6n }).toArray()).toHaveLength(7)
  })

  test('they store the same rows and give the same outcomes as the loop', async () => {
    const [short, general] = [await openLog(), await openLog()]
    await database.pool.query(`
      create or replace function ${general.schema}.write_one(this_call text, request jsonb, payloads bytea)
        returns jsonb language sql as 'select null::jsonb';
      create or replace function ${general.schema}.are_plain(parts ${general.schema}.part[], last_id bigint)
        returns boolean language sql as 'select false'`)

    for (const [wayName, way] of Object.entries(ways)) {
      for (const [name, calls] of Object.entries(doubtful)) {
        const [found, wanted] = await Promise.all(
          [short, general].map((log) => resultOf(log, way, calls)),
        )
        expect(found, `${wayName} with ${name}`).toEqual(wanted)
      }
    }
  })

  test('a lone call and a commit side by side do what the joined calls of a transaction do', async () => {
    const logs = [await openLog(), await openLog(), await openLog()]
    const commits = [
      inTransaction({}, true),
      inTransaction(),
      inTransaction({ visible: 'afterCommit' }),
    ]
    for (const [name, calls] of Object.entries(doubtful)) {
      const [joined, lone, sideBySide] = await Promise.all(
        logs.map((log, at) => resultOf(log, commits[at]!, calls)),
      )
      expect({ lone, sideBySide }, `with ${name}`).toEqual({ lone: joined, sideBySide: joined })
    }
  })

  test('the loop gives the next id too if the clock is behind', async () => {
    const clock = manualClock(start)
    const log = await database.open({ clock, holdScheduled: true })
    await appendAt({ log, clock }, start + 100n, 'b', 'early')
    const receipt = await log.append('a', 'x', { producer: { id: 'shop', sequence: 1 } })
    expect(receipt.firstId).toBe(start + 101n)
  })

  test('a lone append comes after the events that are pending', async () => {
    const log = await database.open({ holdScheduled: true })
    await leave(database, log.schema, (events) => events.append('a', 'pending'))
    expect((await log.append('a', 'lone')).firstSequence).toBe(2)
  })

  test.each<[string, AppendOptions]>([
    ['the short way, by tag', unlessTag('seat:1')],
    ['the short way, by topic', { unless: {} }],
    ['the loop', { producer: { id: 'shop', sequence: 1 }, ...unlessTag('seat:1') }],
  ])(
    'a condition sees an event that came while it waited for the lock in %s',
    async (_, options) => {
      const log = await database.open()
      await log.append('other', 'opens the span of history')
      const other = await begin(database.pool)
      const parts = [{ topic: 'a', events: [[null, 'seat:1', null, 0, 0]], shift: 0 }]
      await other.query(`select ${log.schema}.write('other', $1, '')`, [{ parts, counts: [1] }])
      const appended = outcomeOf(log.append('a', 'x', options))
      const waiting = "select from pg_locks where locktype = 'advisory' and not granted"
      await expect.poll(async () => (await database.pool.query(waiting)).rowCount).toBe(1)
      await other.query('commit')
      expect(await appended).toEqual(expect.stringMatching(/^GOETHE_CONFLICT/))
    },
  )
})
