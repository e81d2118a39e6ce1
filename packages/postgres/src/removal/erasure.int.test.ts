import { describe, expect, test } from 'vitest'
import { faultyPool, lostConnection } from '../../tests-support/faulty-pool.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import type { PostgresLog } from '../index.js'

const secret = { tags: ['person:SECRET'], payload: 'SECRET', metadata: { name: 'SECRET' } }
const secrets = (count: number) => Array.from({ length: count }, () => secret)
const redaction = { match: { tags: secret.tags }, reason: 'asked \0 \ud800', keepTags: [] }
const later = { delayMs: 3_600_000 }
const textsOf = async (log: PostgresLog, topic: string) =>
  (await log.read(topic).toArray()).map((event) => event.text())

async function giveUp(log: PostgresLog, topic: string, deadLetter: string): Promise<void> {
  for await (const { nack } of log.consumer(topic, 'worker', { maxAttempts: 1, deadLetter })) {
    await nack({ error: 'SECRET \0' })
    break
  }
}

describe.skipIf(!hasPostgres)('redactions and deletions', () => {
  const database = useDatabase()

  /** Two processes with one log. The test can get between the statements of the first. */
  async function openTwo() {
    const other = await database.open()
    const pool = faultyPool(database.pool)
    const log = await database.open({ schema: other.schema, holdScheduled: true }, pool as never)
    return { other, pool, log }
  }

  /** The tables that have the text, also as bytes. */
  async function tablesWith(schema: string, text = 'SECRET'): Promise<string[]> {
    const sql = 'select tablename from pg_tables where schemaname = $1'
    const found: string[] = []
    for (const { tablename } of (await database.pool.query(sql, [schema])).rows) {
      const { rowCount } = await database.pool.query(
        `select from ${schema}.${tablename} t where strpos(t::text, $1) + strpos(t::text, $2) > 0`,
        [text, Buffer.from(text).toString('hex')],
      )
      if (rowCount! > 0) found.push(tablename)
    }
    return found
  }

  /** Puts the secret wherever the log copies it. */
  async function spread(log: PostgresLog): Promise<void> {
    await log.append('a', secret, { idempotencyKey: 'once' })
    await log.append('a', secret, { idempotencyKey: 'once' })
    await log.schedule('a', secret, { key: 'later', ...later })
    await giveUp(log, 'a', 'dead')
    await giveUp(log, 'dead', 'twice-dead')
    for await (const { nack } of log.consumer(['a', 'other'], 'retrier', { orderBy: 'person' })) {
      await nack({ error: 'SECRET', ...later })
      break
    }
    const [{ topic, id, sequence }] = (await log.read('a').toArray()) as [never]
    const error = { message: 'SECRET', attempts: 1, event: { topic, id, sequence } }
    await log.reportProjection('a', 'list', { version: 1, state: 'failed', error })
  }

  const erasures = {
    redaction: (log: PostgresLog) => log.redact('a', redaction),
    deletion: (log: PostgresLog) => log.deleteTopic('a'),
  }

  for (const [name, erase] of Object.entries(erasures)) {
    test(`after a ${name}, only a running event keeps the others of its value back`, async () => {
      const { log, other } = await openTwo()
      const of = (order: number) => ({ tags: [...secret.tags, `order:${order}`], payload: '' })
      await log.append('a', [of(1), of(1), of(2)])
      await log.append('b', [
        { tags: ['order:2'], payload: 'behind the running one' },
        { tags: ['order:1'], payload: 'behind the delayed one' },
      ])
      const consumer = log.consumer(['a', 'b'], 'worker', { orderBy: 'order' })
      const deliveries = consumer[Symbol.asyncIterator]()
      async function next() {
        for (;;) {
          const delivery = (await deliveries.next()).value!
          if (!delivery.event.redacted) return delivery
          await delivery.ack()
        }
      }
      await (await next()).nack(later)
      const running = await next()

      await erase(other)
      expect((await next()).event.text()).toBe('behind the delayed one')
      await running.ack()
      expect((await next()).event.text()).toBe('behind the running one')
      await consumer.close()
    })

    test(`a ${name} leaves the content in no table`, async () => {
      const log = await database.open()
      await spread(log)
      expect((await tablesWith(log.schema)).length).toBeGreaterThanOrEqual(5)
      const { rows } = await database.pool.query(
        `select substr(tag, 2) as digest from ${log.schema}.stored_events, unnest(tags) tag
          where tag like E'\\003%'`,
      )
      await erase(log)
      expect(await tablesWith(log.schema)).toEqual([])
      expect(await tablesWith(log.schema, rows[0].digest)).toEqual([])
      const [letter] = await log.read('twice-dead').toArray()
      expect(letter!.metadata!['deadLetter']).toMatchObject({
        topic: 'dead',
        before: { topic: 'a' },
      })
    })

    test(`waitForErasure covers a ${name} that has just been called`, async () => {
      const log = await database.open()
      await log.append('a', secret)
      const erased = erase(log)
      await log.waitForErasure()
      expect((await textsOf(log, 'a')).join('')).toBe('')
      await erased
    })

    test(`another process ends a ${name} whose caller dies after any statement`, async () => {
      const { log, other, pool } = await openTwo()
      for (let survived = 1, hasEnded = false; !hasEnded; survived++) {
        await spread(other)
        let left = survived
        pool.intercept = (_, run) => (left-- > 0 ? run() : Promise.reject(refusal()))
        hasEnded = await erase(log).then(
          () => true,
          () => false,
        )
        await other.waitForErasure()
        expect(await tablesWith(log.schema), `after ${survived}`).toEqual([])
        expect((await other.topics()).includes('a')).toBe(name === 'redaction')
        for (const topic of await other.topics()) await other.deleteTopic(topic)
      }
    }, 60_000)

    test(`an abandoned ${name} spares what came later`, async () => {
      const { log, other, pool } = await openTwo()
      await other.append('a', secret)
      let left = 1
      pool.intercept = (_, run) => (left-- > 0 ? run() : Promise.reject(refusal()))
      await expect(erase(log)).rejects.toMatchObject({ code: 'GOETHE_READ_ONLY' })
      await database.pool.query(`update ${log.schema}.erasures
        set stepped_at = now() - interval '1 hour', began_at = began_at - 1e9`)
      await other.append('a', { ...secret, payload: 'new' })
      await other.schedule('a', secret, { key: 'new', ...later })
      await other.appendDue()
      expect((await textsOf(other, 'a')).join('')).toBe('new')
      expect(await other.scheduled('a')).toHaveLength(1)
    })

    test(`a ${name} meets the dead letters that are written between its steps`, async () => {
      const { log, other, pool } = await openTwo()
      await other.append('a', secret)
      let [topic, copies] = ['a', 0]
      pool.intercept = async (_, run) => {
        const answer = await run()
        // Each letter is a copy of the one before, and is written after the erasure has read that one.
        if (copies < 7) await giveUp(other, topic, (topic = `dead${++copies}`))
        return answer
      }
      await erase(log)
      expect(copies).toBe(7)
      expect(await tablesWith(log.schema)).toEqual([])
    })

    test(`the caller of a ${name} covers its events, whichever steps another process takes`, async () => {
      const { log, other, pool } = await openTwo()
      await other.schedule('a', secret, { key: 'due', ...later })
      pool.intercept = async (_, run) => {
        pool.intercept = (__, next) => next()
        const answer = await run()
        await other.append('a', secret)
        await other.waitForErasure()
        return answer
      }
      await erase(log)
      expect(await tablesWith(log.schema)).toEqual([])
    })
  }

  test('counts are exact over several steps, although answers get lost', async () => {
    const { log, other, pool } = await openTwo()
    await other.append('a', secrets(1100))
    await other.schedule('a', secret, { key: 'later', ...later })
    let statements = 0
    pool.intercept = async (_, run) => {
      const answer = await run()
      if (statements++ % 2 === 0) throw lostConnection()
      return answer
    }
    expect(await log.redact('*', { ...redaction, dryRun: true })).toEqual({ count: 1101 })
    expect(await log.redact('*', redaction)).toEqual({ count: 1101 })
    expect((await log.read('a', { limit: 1 }).toArray())[0]!.redacted!.reason).toBe(
      redaction.reason,
    )
    expect(await log.trim('a', { before: 1051 })).toEqual({ count: 1050, throughSequence: 1050 })
  })

  test('a redaction does not bring back a tag that another one has removed meanwhile', async () => {
    const { log, other, pool } = await openTwo()
    await other.append('a', { tags: ['course:1', 'room:2', 'seat:3'], payload: 'x' })
    const options = { match: { tags: ['course:1'] }, reason: 'asked', keepTags: [] }
    pool.intercept = async (text, run) => {
      const answer = await run()
      if (text.includes('erasure_page')) {
        pool.intercept = (_, next) => next()
        await other.redact('a', { ...options, keepTags: ['course', 'seat'] })
      }
      return answer
    }
    await log.redact('a', { ...options, keepTags: ['course', 'room'] })
    expect((await log.read('a').toArray())[0]!.tags).toEqual(['course:1'])
  })

  test('between the steps of a deletion, the topic looks trimmed and takes appends', async () => {
    const { log, other, pool } = await openTwo()
    await other.append('a', secrets(2100))
    const firstSequences = new Set<number>()
    pool.intercept = async (_, run) => {
      const answer = await run()
      if ((await other.topics()).length === 0) return answer
      const { first, last, count } = await other.describe('a')
      firstSequences.add(first!.sequence)
      expect(await textsOf(other, 'a')).toHaveLength(count)
      await other.append('a', secret, { expect: last.sequence })
      return answer
    }
    await log.deleteTopic('a')
    expect([...firstSequences]).toEqual([1, 1001, 2001])
    expect(await tablesWith(log.schema)).toEqual([])
  })
})

/** An error after which the log sends nothing again, as if its process had died. */
function refusal(): Error {
  return Object.assign(new Error('No space left on device'), { code: '53100', severity: 'ERROR' })
}
