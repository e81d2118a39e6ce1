import { describe, expect, onTestFinished, test } from 'vitest'
import type { Random } from '../../../core/tests-support/random.js'
import { assertForSeeds, randomTimeout } from '../../../core/tests-support/seeds.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'

const start = 1_800_000_000_000_000_000n
const stillClock = { now: () => start, setTimer: () => () => undefined }

/** Each edit makes a routine leave its work to the general way. */
const withoutFastPaths: [routine: string, text: string, replacement: string][] = [
  ['can_lease_unread', '\nbegin', '\nbegin return false;'],
  ['lease_usual_round', '\nbegin', '\nbegin is_usual := false; return;'],
  ['add_unordered', '\nbegin', '\nbegin return;'],
  ['add_ordered', '\nbegin', '\nbegin return;'],
  ['settle_all', "own.action = 'ack'", 'false'],
]

/** The options of a worker, and a general routine whose calls its fast paths save. */
const workers: [options: object, saved: string][] = [
  [{}, 'lease_next'],
  [{ maxAttempts: 2, bytesMax: 12 }, 'lease_next'],
  [{ query: [{ types: ['A'] }] }, 'settle'],
  [{ orderBy: 'tenant' }, 'add_delivery'],
  [{ limitEach: { by: 'tenant', concurrency: 3 } }, 'lease_round'],
  [{ limitEach: { by: 'tenant', count: 4, perMs: 50 } }, 'lease_round'],
]

describe.skipIf(!hasPostgres)('the short ways of consumers', { timeout: randomTimeout }, () => {
  const database = useDatabase(['track_functions=pl'])

  async function openLogs() {
    const options = { clock: stillClock, holdScheduled: true }
    const [short, general] = [await database.open(options), await database.open(options)]
    for (const [routine, text, replacement] of withoutFastPaths) {
      const definition = 'select pg_get_functiondef($1::regproc) as sql'
      const [{ sql }] = (await database.pool.query(definition, [`${general.schema}.${routine}`]))
        .rows
      expect(sql).toContain(text)
      await database.pool.query(sql.replace(text, replacement))
    }
    return [short, general]
  }

  /** What the program does with a lease. It keeps it if there is no action. */
  function actionOf(random: Random): object | undefined {
    if (random.chance(0.1)) return { action: 'return', delay_ms: random.pick([null, 0, 30]) }
    return random.chance(0.8) ? { action: 'ack' } : undefined
  }

  test('give the same answers and leave the same leases as the general ways', async () => {
    const logs = await openLogs()
    const client = await database.pool.connect()
    onTestFinished(() => client.release(true))
    const select = async (text: string, values: unknown[] = []): Promise<any> =>
      (await client.query(`select ${text} as value`, values)).rows[0].value
    const callsOf = async (routine: string): Promise<number> =>
      Number(await select('pg_stat_get_xact_function_calls($1::regproc)', [routine]))

    async function compare(options: object, random: Random): Promise<void> {
      const topics = crypto.randomUUID()
      const events = Array.from({ length: 80 }, () => ({
        type: random.pick(['A', 'A', 'B']),
        tags: [`tenant:${random.int(1, 6)}`],
        payload: 'x'.repeat(random.int(1, 6)),
      }))
      for (const log of logs) await log.append(topics, events)
      const limits = { silenceMs: 1e6, timeoutMs: 100, bytesMax: 1e6, stepsMax: 1000 }
      const common = { topics, consumer: 'worker', instance: 'one', ...limits, ...options }
      const joining = { ...common, from: { id: 0 }, now: String(start) }
      await client.query('begin')
      const teams = []
      for (const { schema } of logs)
        teams.push((await select(`${schema}.join_consumer($1)`, [joining])).team)

      let held: { id: string; lease: string; attempts: number }[] = []
      for (let call = 1; call <= 25; call++) {
        const actions = held.map(() => actionOf(random))
        const request = {
          ...common,
          call,
          lease: `lease ${call}`,
          now: String(start + BigInt(call) * 20_000_000n),
          wanted: random.int(1, 8),
          ahead: random.pick([0, 0, 3]),
          settlements: held.flatMap((lease, at) =>
            actions[at] ? { ...lease, ...actions[at] } : [],
          ),
        }
        const results = []
        for (const [at, { schema }] of logs.entries()) {
          const values = [{ ...request, team: teams[at] }]
          const { lines, payloads, leases, refused } = await select(`${schema}.consume($1)`, values)
          const rows = await select(
            `array(select json_build_array(id::text, lease, attempts, is_begun, due_at::text, lanes)
              from ${schema}.deliveries where topic = $1 and due_at is not null order by id)`,
            [topics],
          )
          results.push({ lines, payloads, leases, refused, rows })
        }
        expect(results[0], `call ${call} with ${JSON.stringify(options)}`).toEqual(results[1])
        const leased: string[] = results[0]!.lines?.split('\n') ?? []
        held = [
          ...held.filter((_, at) => actions[at] === undefined),
          ...leased.map((line) => ({
            id: line.split('\t')[0]!,
            lease: request.lease,
            attempts: 1,
          })),
        ]
      }
    }

    await assertForSeeds(2, async (random) => {
      for (const [options, saved] of workers) {
        await compare(options, random)
        const [short, general] = logs.map(({ schema }) => `${schema}.${saved}`)
        expect(await callsOf(short!), `calls of ${saved}`).toBeLessThan(await callsOf(general!))
        await client.query('commit')
      }
    })
  })

  test('count the open deliveries that a look at their events finds', async () => {
    const log = await database.open()
    const topics = ['whole', 'trimmed', 'deleted', 'created-again']
    for (const topic of topics) await log.append(topic, ['1', '2', '3'])
    const worker = { topics: '*:', consumer: 'worker', instance: 'one', silenceMs: 1e6 }
    await database.pool.query(`select ${log.schema}.join_consumer($1)`, [
      { ...worker, from: { id: 0 } },
    ])
    await database.pool.query(
      `select ${log.schema}.read_on(c, 100, ${log.schema}.last_mark()) from ${log.schema}.cursors c`,
    )
    await log.trim('trimmed', { before: 3 })
    for (const topic of ['deleted', 'created-again']) await log.deleteTopic(topic)
    await log.append('created-again', '1')
    const { rows } = await database.pool.query(`
      select ${log.schema}.count_open_deliveries(number)::int as counted,
        (select count(*)::int from ${log.schema}.open_deliveries(number, null)) as found
      from ${log.schema}.cursors`)
    expect(rows).toEqual([{ counted: 4, found: 4 }])
  })
})
