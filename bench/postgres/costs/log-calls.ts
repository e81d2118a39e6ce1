/** The calls of the log. Each has an answer of the same size in a small log and in a large one. */
import type { EventEmitter } from 'node:events'
import type { ReadOptions, ReadTopics } from '@goethe/core'
import { type PostgresLog, openPostgresLog } from '@goethe/postgres'
import { mustEqual } from '../../src/measure'
import { numbers } from '../laps'
import type { Call, Calls, Scene } from './call'
import { eventsOf, fixed, hourMs, mailTopics, smallTopics, work, yearMs } from './grown-log'
import { rowsOf } from './meter'

/** An export and an import carry all topics, cursors and scheduled events, so they must grow. */
type Method = Exclude<keyof PostgresLog & string, keyof EventEmitter | 'id' | Transfer>
type Transfer = 'exportTo' | 'importFrom'

const note = { type: 'Noted', tags: ['kind:note'] }
const refunds = { types: ['Refunded'] }
const report = { version: 1, state: 'ok' } as const

/** A new method of the log fails the type check here. The calls that only look come first. */
const callsOfMethods: Record<Method, Calls> = {
  read: {
    'a short topic': reading(10, 'order-1'),
    'a tag in a long topic': reading(10, 'orders', { match: { tags: ['order:2'] } }),
    'a tag and a type': reading(2, 'orders', {
      match: { tags: ['order:2'], types: ['OrderPaid'] },
    }),
    'two tags': reading(fixed.refunds, 'orders', {
      match: { tags: ['channel:phone', 'country:AT'] },
    }),
    'a tag in all topics': reading(20, '*', { match: { tags: ['customer:1'] } }),
    'a tag in a prefix': reading(10, smallTopics, { match: { tags: ['customer:1'] } }),
    'a topic among others': reading(fixed.accountEvents, 'account'),
    'a common type in that topic': reading(fixed.accountEvents / 5, 'account', {
      match: { types: ['OrderPaid'] },
    }),
    'a rare type in a long topic': reading(fixed.refunds, 'orders', { match: refunds }),
    'a rare type in all topics': reading(fixed.refunds, '*', { match: refunds }),
    'the first 100 of a type': reading(100, '*', { match: { types: ['OrderPaid'] }, limit: 100 }),
    'a prefix of 11 topics': reading(11, { prefix: 'cart-2' }),
    'a prefix of 120 topics': reading(fixed.carts, { prefix: 'cart-' }),
    'the first 100 of a growing prefix': reading(100, smallTopics, { limit: 100 }),
    'the last 100 of a growing prefix': reading(100, smallTopics, { reverse: true, limit: 100 }),
    'the last 100': reading(100, '*', { reverse: true, limit: 100 }),
    'from a sequence': reading(100, 'orders', { from: 1000, limit: 100 }),
    'from a time': (scene) => reading(100, '*', { from: scene.lastHour, limit: 100 })(scene),
  },
  seek: { 'a time': ({ log, lastHour }) => log.seek('orders', lastHour) },
  topics: {
    'a page': ({ log }) => log.topics({ limit: 100 }),
    'a prefix': ({ log }) => log.topics({ prefix: 'cart-' }),
    'the trimmed ones': ({ log }) => log.topics({ trimmedAfter: 0n }),
    'the deleted ones': ({ log }) => log.topics({ deletedAfter: 0n }),
  },
  describe: { 'a long topic': ({ log }) => log.describe('orders') },
  histogram: {
    'one hour of all topics': ({ log, lastHour }) => log.histogram('*', hourFrom(lastHour)),
    'one hour of a prefix': ({ log, lastHour }) => log.histogram(smallTopics, hourFrom(lastHour)),
    'the years of a long topic': ({ log }) => log.histogram('orders', { interval: 'year' }),
  },
  scheduled: {
    'a page of a topic': ({ log }) => log.scheduled('reminders', { limit: 50 }),
    'a page of all topics': ({ log }) => log.scheduled('*', { limit: 50 }),
    'a prefix without any': ({ log }) => log.scheduled(smallTopics),
    'a key': ({ log }) => log.scheduled('reminders', { key: 'user-7' }),
  },
  cursors: { all: ({ log }) => log.cursors() },
  describeConsumer: {
    'with delayed retries': ({ log }) => log.describeConsumer(mailTopics, 'mailer'),
    'with a long lane': ({ log }) => log.describeConsumer('invoices', 'biller'),
  },
  reportProjection: {
    'a report': ({ log, recentId }) =>
      log.reportProjection(smallTopics, 'totals', { lastId: recentId, ...report }),
  },
  projections: { 'one that is 100 events behind': ({ log }) => log.projections() },
  history: { all: ({ log }) => log.history() },
  status: { all: ({ log }) => log.status() },
  verify: {
    async 'the first step'({ log }) {
      for await (const step of log.verify()) return step
      throw new Error('The check has no step')
    },
  },
  close: { 'with the opening': async ({ pool }) => (await openPostgresLog(pool)).close() },
  cursor: {
    'the lag in a long topic': ({ log }) => log.cursor('orders', 'new').lag(),
    'the lag with delayed retries': ({ log }) => log.cursor(mailTopics, 'mailer').lag(),
    'the lag with a long lane': ({ log }) => log.cursor('invoices', 'biller').lag(),
    async 'seek, read, commit, lag, position and delete'({ log, fresh, recentId }) {
      const cursor = log.cursor(smallTopics, fresh)
      await cursor.seek(recentId)
      await cursor.commit((await cursor.read({ limit: 10 }).toArray()).at(-1)!)
      await cursor.lag()
      await cursor.position()
      await cursor.delete()
    },
  },
  consumer: {
    'a new one for a rare type': ({ log, fresh }) => work(log, '*', fresh, { match: refunds }),
    'a new one for the last 100 of a prefix': ({ log, fresh, recentId }) =>
      work(log, smallTopics, fresh, { from: recentId, orderBy: 'order' }),
    async 'a job beside delayed retries'({ log }) {
      await log.append('mails-2', note)
      await work(log, mailTopics, 'mailer')
    },
    async 'a job beside a long lane'({ log }) {
      await log.append('invoices', { tags: ['tenant:2'] })
      await work(log, 'invoices', 'biller', { orderBy: 'tenant' })
    },
  },
  pauseConsumer: { 'with delayed retries': ({ log }) => log.pauseConsumer(mailTopics, 'mailer') },
  setHold: {
    async 'with delayed retries'({ log, begin }) {
      await log.setHold(mailTopics, 'mailer', true)
      await begin()
      await log.setHold(mailTopics, 'mailer', false)
    },
  },
  resumeConsumer: {
    async 'with delayed retries'({ log, begin }) {
      await log.pauseConsumer(mailTopics, 'mailer')
      await begin()
      await log.resumeConsumer(mailTopics, 'mailer')
    },
  },
  retryNow: {
    'an id among delayed retries': ({ log }) => log.retryNow(mailTopics, 'mailer', { id: 1n }),
  },
  replayDeadLetters: {
    async 'one letter'(scene) {
      const { topic } = await deadLetter(scene)
      mustEqual('Replayed letters', (await scene.log.replayDeadLetters(topic)).count, 1)
    },
  },
  settleDeadLetter: {
    async 'one letter'(scene) {
      const { topic, id } = await deadLetter(scene)
      mustEqual('Settled', await scene.log.settleDeadLetter(topic, id, 'discard'), true)
    },
  },
  discardDeadLetters: {
    async 'one letter'(scene) {
      const { topic, id } = await deadLetter(scene)
      mustEqual('Discarded', await scene.log.discardDeadLetters(topic, [id]), 1)
    },
  },
  append: {
    'to a long topic': ({ log }) => log.append('orders', note),
    'to a new topic': ({ log, fresh }) => log.append(fresh, note, { expect: 'empty' }),
    'unless a tag': ({ log, fresh }) =>
      log.append('orders', note, { unless: { match: { tags: [`name:${fresh}`] }, in: '*' } }),
    'unless a type of other topics': ({ log }) =>
      log.append('orders', note, { unless: { match: { types: ['Job'] } } }),
    'with an idempotency key': ({ log, fresh }) =>
      log.append('orders', note, { idempotencyKey: fresh }),
    'with a producer': ({ log, fresh }) =>
      log.append('orders', note, { producer: { id: fresh, sequence: 1 } }),
  },
  appendAll: {
    'to two topics': ({ log }) =>
      log.appendAll(['orders', 'order-3'].map((topic) => ({ topic, payloads: note }))),
  },
  within: {
    async 'an append and its receipt'({ log, pool }) {
      const client = await pool.connect()
      await client.query('begin')
      const { receipt } = await log.within(client).append('orders', note)
      await client.query('commit')
      client.release()
      await receipt()
    },
  },
  schedule: {
    'a new key': ({ log, fresh }) =>
      log.schedule('reminders', note, { key: fresh, delayMs: yearMs }),
  },
  unschedule: { 'a key': ({ log, lap }) => log.unschedule('reminders', `user-${lap}`) },
  runScheduled: {
    async 'one event'({ log, begin }) {
      const [first] = await log.scheduled('reminders', { limit: 1 })
      await begin()
      mustEqual('The run', await log.runScheduled('reminders', first!.position), 'appended')
    },
  },
  appendDue: { 'with nothing due': ({ log }) => log.appendDue() },
  trim: {
    'ten events of a long topic': ({ log, lap }) => log.trim('orders', { before: 10 * lap + 11 }),
    async 'a topic whose backlog is held'({ log, lap, begin }) {
      await log.cursor('invoices', 'auditor', { hold: true }).seek(lap + 2)
      await begin()
      await log.trim('invoices', { before: new Date() })
    },
  },
  previewRemoval: {
    'a trim of a long topic': ({ log }) => log.previewRemoval('orders', { before: 'end' }),
  },
  setRetention: { 'of a long topic': ({ log }) => log.setRetention('orders', { ageMs: yearMs }) },
  enforceRetention: {
    async 'with ten events due'({ log, fresh, begin }) {
      await log.append(fresh, numbers(20).map(String))
      await log.setRetention(fresh, { count: 10 })
      await begin()
      await log.enforceRetention()
    },
  },
  redact: {
    async 'a customer in all topics'({ log, lap }) {
      const match = { tags: [`customer:${20 + lap}`] }
      mustEqual(
        'Redacted events',
        (await log.redact('*', { match, reason: 'asked', keepTags: [] })).count,
        20,
      )
    },
    'a type in a short topic': ({ log, lap }) =>
      log.redact(`order-${2 * lap + 11}`, {
        match: { types: ['OrderPaid'] },
        reason: 'asked',
        keepTags: [],
      }),
  },
  deleteTopic: {
    async 'a short topic'({ log, fresh, begin }) {
      await log.append(fresh, eventsOf(0))
      await begin()
      await log.deleteTopic(fresh)
    },
  },
  waitForErasure: { 'with none pending': ({ log }) => log.waitForErasure() },
}

const views: Calls = {
  'the events of a tag': ({ pool }) =>
    rowsOf(
      pool,
      `select data from goethe.event_tags join goethe.events using (id) where tag = 'order:8'`,
    ),
  'the events of a topic': ({ pool }) =>
    rowsOf(pool, `select data from goethe.events where topic = 'order-5' order by id`),
}

export const logCalls: Record<string, Calls> = { ...callsOfMethods, 'SQL views': views }

function reading(count: number, topics: ReadTopics, options?: ReadOptions): Call {
  return async ({ log }) =>
    mustEqual('Events of the read', (await log.read(topics, options).toArray()).length, count)
}

function hourFrom(from: Date): { from: Date; to: Date } {
  return { from, to: new Date(from.getTime() + hourMs) }
}

async function deadLetter({ log, fresh, begin }: Scene): Promise<{ topic: string; id: bigint }> {
  const topic = `${fresh}-failed`
  await log.append(fresh, note)
  await work(log, fresh, 'failing', { maxAttempts: 1, deadLetter: topic }, () =>
    Promise.reject(new Error('The job is wrong')),
  )
  const { id } = (await log.describe(topic)).last
  await begin()
  return { topic, id }
}
