import type { NewEvent } from '@goethe/core/internal/api'
import { describe, expect, test } from 'vitest'
import { problemsOf } from '../../tests-support/exports.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { releasedSchemaSql } from '../../tests-support/released-schema.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { type PostgresLog, schemaSql } from '../index.js'

const second = (n: number): Date => new Date(n * 1000)

function readings(count: number, secondOf: (n: number) => number): NewEvent[] {
  return Array.from({ length: count }, (_, n) => ({
    type: 'Read',
    tags: [`device:${n % 3}`],
    time: second(secondOf(n)),
  }))
}

/** Compares reads by time with the sorted events of the log. */
async function expectRightOrder(log: PostgresLog): Promise<void> {
  const all = await log.read('*').toArray()
  const sorted = all.toSorted((a, b) => a.time.getTime() - b.time.getTime())
  for (const match of [undefined, { types: ['Read'] }, { tags: ['device:1'] }])
    for (const [from, to, limit] of [
      [-500, 500, 1000],
      [-7, 3, 1000],
      [33, 140, 5],
    ] as const)
      for (const reverse of [false, true]) {
        const [since, until] = [second(from), second(to)]
        const wanted = sorted.filter(
          ({ time, type, tags }) =>
            time >= since &&
            time < until &&
            (match?.types ?? [type]).includes(type) &&
            (match?.tags ?? []).every((tag) => tags.includes(tag)),
        )
        if (reverse) wanted.reverse()
        const found = await log.read('a', { since, until, match, reverse, limit }).toArray()
        expect(found.map(({ id }) => id)).toEqual(wanted.slice(0, limit).map(({ id }) => id))
      }
  expect(await problemsOf(log)).toEqual([])
}

describe.skipIf(!hasPostgres)('the pages of the time lists', () => {
  const database = useDatabase()

  test('an import takes little more than one row for each event', async () => {
    const log = await database.open()
    for (const first of [0, 600])
      await log.append(
        'a',
        readings(600, (n) => first + n),
      )
    const { rowCount } = await database.pool.query(`select from ${log.schema}.time_entries`)
    expect(rowCount).toBeLessThan(1200 * 1.1)
  })

  test('keep their order among rows of the last schema, through any appends and removals', async () => {
    const schema = database.newSchema()
    await database.pool.query(releasedSchemaSql(schema))
    const part = { topic: 'a', events: [['Read', 'device:1', null, 0, 0]], shift: 0 }
    const parts = [100, 40, 40, 2].map((n) => ({ ...part, time: `${n}000000000` }))
    await database.pool.query(`select ${schema}.write('old', $1, ''), ${schema}.mark()`, [
      { knows: 7, parts, counts: [4] },
    ])
    await database.pool.query(schemaSql({ schema }))
    const log = await database.open({ schema })
    await log.append(
      'a',
      readings(200, (n) => n - 50),
    )
    await log.append(
      'a',
      readings(150, (n) => ((n * 37) % 101) - 20).toSpliced(70, 0, { type: 'Read' }),
    )
    await log.append(
      'a',
      readings(150, (n) => 40 + (n % 2)),
    )
    await log.append(
      'a',
      readings(90, (n) => -n),
    )
    await log.append(
      'a',
      readings(1, () => 35),
    )
    await expectRightOrder(log)
    await log.redact('a', { match: { tags: ['device:2'] }, keepTags: [], reason: 'asked' })
    await log.trim('a', { before: 280 })
    await log.append(
      'a',
      readings(30, (n) => 3 * n),
    )
    await expectRightOrder(log)
    await database.pool.query(`select ${schema}.rebuild_times()`)
    await expectRightOrder(log)
    await log.deleteTopic('a')
    expect((await database.pool.query(`table ${schema}.time_entries`)).rows).toEqual([])
  })
})
