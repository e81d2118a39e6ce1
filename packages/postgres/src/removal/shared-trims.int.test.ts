import { describe, expect, test } from 'vitest'
import { faultyPool, lostConnection } from '../../tests-support/faulty-pool.js'
import { pagesVisited, requireCounters } from '../../tests-support/pages-visited.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'

describe.skipIf(!hasPostgres)('trims that begin together', () => {
  const database = useDatabase()

  async function openWith(topicCount: number, eventCount: number) {
    const pool = faultyPool(database.pool)
    const log = await database.open({ holdScheduled: true }, pool as never)
    const topics = Array.from({ length: topicCount }, (_, at) => `t${at}`)
    const payloads = Array<string>(eventCount).fill('x')
    const receipts = await log.appendAll(topics.map((topic) => ({ topic, payloads })))
    pool.statements.length = 0
    return { pool, log, topics, before: receipts.at(-1)!.lastId + 1n }
  }

  const changesOf = ({ statements }: { statements: string[] }): number =>
    statements.filter((text) => text.includes('.change(')).length

  test('share a commit, and each gets its own result, also after a lost response', async () => {
    const { pool, log, before } = await openWith(4, 3)
    await log.cursor('t1', 'audit', { hold: true }).seek(2)
    await log
      .consumer('t2', 'mailer', { hold: false })
      [Symbol.asyncIterator]()
      .next()
      .then(({ value }) => value!.ack())
    await log.close()
    const second = await database.open({ schema: log.schema, holdScheduled: true }, pool as never)
    await second.trim('t3', { before: 2 })
    pool.statements.length = 0
    pool.intercept = async (text, run) => {
      const answer = await run()
      if (text.includes('.change(') && changesOf(pool) === 1) throw lostConnection()
      return answer
    }
    const outcomes = await Promise.all(
      ['t0', 't1', 'none', 't2', 't3', 't0'].map((topic) =>
        second.trim(topic, { before }).then(
          ({ count, heldBy }) => `${count} ${heldBy ?? ''}`.trim(),
          ({ code }) => code,
        ),
      ),
    )
    expect(outcomes).toEqual(['3', '1 audit', 'GOETHE_TOPIC_NOT_FOUND', '3', '2', '0'])
    expect(changesOf(pool)).toBe(2)
    expect(await second.cursors({ topic: 't2' })).toMatchObject([{ lost: 2 }])
  })

  test('remove no more events in one commit than a single trim does', async () => {
    const { pool, log, topics, before } = await openWith(5, 400)
    const results = await Promise.all(topics.map((topic) => log.trim(topic, { before })))
    expect(results.map(({ count }) => count)).toEqual(Array(5).fill(400))
    expect(changesOf(pool)).toBe(3)
  })

  test('take turns, so that a short one does not wait for the end of a long one', async () => {
    const { log } = await openWith(1, 4000)
    const { lastId } = await log.append('short', ['a', 'b'])
    const ended: string[] = []
    log.on('trim', ({ topic }) => ended.push(topic))
    await Promise.all(['t0', 'short'].map((topic) => log.trim(topic, { before: lastId + 1n })))
    expect(ended).toEqual(['short', 't0'])
  })

  test('retention needs few commits for many topics', async () => {
    const { pool, log, topics } = await openWith(70, 2)
    await Promise.all(topics.map((topic) => log.setRetention(topic, { count: 1 })))
    pool.statements.length = 0
    await log.enforceRetention()
    expect(changesOf(pool)).toBeLessThan(12)
    const left = await log.read('*').toArray()
    expect(left.map(({ sequence }) => sequence)).toEqual(Array(70).fill(2))
  })

  test('a trim of one event does not read the others of its topic', async (context) => {
    const pool = database.newPool({ max: 1 })
    await requireCounters(pool, context)
    const log = await database.open({ holdScheduled: true }, pool)
    const pages: number[] = []
    for (const count of [2, 200]) {
      const topic = `of-${count}`
      const { firstId } = await log.append(topic, Array(count).fill('x'.repeat(1500)))
      const trim = () => log.trim(topic, { before: firstId + 1n })
      pages.push(await pagesVisited(pool, log.schema, trim))
    }
    expect(pages[1]).toBeLessThan(pages[0]! + 25)
  })
})
