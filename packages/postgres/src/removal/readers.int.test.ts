import { type LogEvent, fold } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { describe, expect, test } from 'vitest'
import { faultyPool } from '../../tests-support/faulty-pool.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'

const dayMs = 86_400_000
const entry = (payload: string) => ({ payload, tags: ['account', `entry:${payload}`] })
const entries = (count: number) => Array.from({ length: count }, () => entry('x'))
const ofEntry = (text: string) => ({
  match: { tags: [`entry:${text}`] },
  reason: 'asked',
  keepTags: [],
})

function statement() {
  const seen: string[] = []
  const evolve = (text: string, event: LogEvent) => {
    seen.push(event.text())
    return text + event.text()
  }
  const options = { match: { tags: ['account'] }, initial: () => '', evolve }
  return { options, folded: () => seen.splice(0).join('') }
}

describe.skipIf(!hasPostgres)('readers and the removals of another process', () => {
  const database = useDatabase()

  async function openTwo() {
    const other = await database.open()
    const pool = faultyPool(database.pool)
    const log = await database.open({ schema: other.schema, holdScheduled: true }, pool as never)
    return { other, pool, log }
  }

  for (const topics of ['a', ['a', 'b'], { prefix: 'a' }, '*']) {
    test(`kept states and snapshots of ${JSON.stringify(topics)} notice each removal`, async () => {
      const { log, other } = await openTwo()
      const { options, folded } = statement()
      const stateOf = async (more: object) =>
        await fold(log, 'a', { in: topics, ...options, ...more })
      await other.append('a', ['plain', ...['a', 'b', 'c', 'd'].map(entry)])
      let snapshot = await stateOf({ cache: 'account' })
      const statesAfter = async (removal: Promise<unknown>) => {
        await removal
        folded()
        const kept = await stateOf({ cache: 'account' })
        snapshot = await stateOf({ snapshot })
        return [kept.state, snapshot.state, folded()]
      }
      expect(await statesAfter(other.trim('a', { before: 2 }))).toEqual(['abcd', 'abcd', ''])
      expect(await statesAfter(other.redact('a', ofEntry('c')))).toEqual(['abd', 'abd', 'abdabd'])
      expect(await statesAfter(other.trim('a', { before: 3 }))).toEqual(['bd', 'bd', 'bdbd'])
      await other.deleteTopic('a')
      const [kept, fromSnapshot] = await statesAfter(other.append('a', entry('e')))
      expect([kept, fromSnapshot]).toEqual(['e', 'e'])
    })
  }

  test('history tells of the asked topics in one statement, and of all for a prefix with many', async () => {
    const { log, other, pool } = await openTwo()
    const names = Array.from({ length: 101 }, (_, index) => `many/${1000 + index}`)
    await other.appendAll(
      ['a', 'b', ...names].map((topic) => ({ topic, payloads: [entry('x'), entry('y')] })),
    )
    await other.redact({ prefix: 'many/' }, ofEntry('x'))
    const versions = () =>
      Promise.all(
        ['a', 'b', { prefix: 'many/' }].map(async (of) => (await log.history({ of })).removals),
      )
    pool.statements.length = 0
    const before = await versions()
    expect(pool.statements).toHaveLength(3)
    await other.redact(names.at(-1)!, ofEntry('y'))
    await other.trim('b', { before: 2 })
    const after = await versions()
    expect(after.map((version, index) => version === before[index])).toEqual([true, false, false])
    expect(after.map((version) => version!.startsWith('0-'))).toEqual([true, true, false])
  })

  test('the log forgets a deleted topic after 30 days, and its snapshot stays out of date', async () => {
    const clock = manualClock()
    const log = await database.open({ clock, retentionIntervalMs: 1000 * dayMs })
    const { options } = statement()
    await log.append('a', entry('a'))
    const snapshot = await fold(log, 'a', options)
    await log.deleteTopic('a')
    const remembered = []
    for (const days of [30, 2]) {
      clock.advance(days * dayMs)
      await log.enforceRetention()
      remembered.push(await log.topics({ deletedAfter: 0n }))
    }
    expect(remembered).toEqual([['a'], []])
    expect((await fold(log, 'a', { snapshot, ...options })).state).toBe('')
  })

  for (const name of ['toArray', 'fold'] as const) {
    test(`${name} has no gap if a trim overtakes its pages`, async () => {
      const { log, other, pool } = await openTwo()
      await other.append('a', entries(2500))
      pool.intercept = async (text, run) => {
        const answer = await run()
        if (text.includes('.read(')) await other.trim('a', { before: 1501 })
        return answer
      }
      const evolve = (list: number[], { sequence }: LogEvent) => [...list, sequence]
      const options = { cache: 'list', skipTrimmed: true, initial: (): number[] => [], evolve }
      const sequences =
        name === 'fold'
          ? (await fold(log, 'a', options)).state
          : (await log.read('a').toArray()).map(({ sequence }) => sequence)
      expect([sequences[0], sequences.length]).toEqual([1501, 1000])
    })
  }
})
