/** The log stores a write, its answer is lost, and the network stays down. The error must not make a caller store it twice. */
// Isolated: it replaces the global clock and `setTimeout`.
import { renameSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import {
  type BasicLogApi,
  type ConsumerApi,
  type Delivery,
  type GoetheError,
  decide,
} from '@goethe/core'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { openPostgresLog } from '../../postgres/src/index.js'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useDatabase } from '../../postgres/tests-support/test-database.js'
import { socketNames } from '../../shared/src/socket-files.js'
import { SharedDirectory } from '../../shared/tests-support/shared-directory.js'
import { AnswerTrap } from '../tests-support/answer-trap.js'
import { TestServer, memoryLog } from '../tests-support/test-server.js'
import { WebServer } from '../tests-support/web-server.js'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

interface Way {
  /** Reaches the log without the trap. */
  log: BasicLogApi
  trap: AnswerTrap
  open(): BasicLogApi | Promise<BasicLogApi>
}

/** Each write has its own topic, with one event, a cursor and a scheduled event. */
type Write = (log: BasicLogApi, topic: string, signal: AbortSignal) => Promise<unknown>

const deadlineMs = 30_000
const event = { type: 'Ordered' }
const later = { key: 'first', delayMs: 10 ** 10 }
const count = { initial: () => 0, evolve: (sum: number) => sum + 1 }

const appends: Record<string, Write> = {
  append: (log, topic, signal) => log.append(topic, event, { signal }),
  batch: (log, topic, signal) => log.append(topic, [event, event], { signal }),
  condition: (log, topic, signal) => log.append(topic, event, { expect: 1, signal }),
  key: (log, topic, signal) => log.append(topic, event, { idempotencyKey: 'key', signal }),
  eventKey: (log, topic, signal) => log.append(topic, { ...event, key: 'key' }, { signal }),
  producer: (log, topic, signal) =>
    log.append(topic, event, { producer: { id: 'own', sequence: 1 }, signal }),
  appendAll: (log, topic, signal) =>
    log.appendAll(
      [topic, 'other'].map((name) => ({ topic: name, payloads: event })),
      { signal },
    ),
  decide: (log, topic, signal) => decide(log, topic, { signal, ...count }, () => event),
  decideOnce: (log, topic, signal) =>
    decide(log, topic, { idempotencyKey: 'key', signal, ...count }, () => event),
  schedule: (log, topic) => log.schedule(topic, 'new', { ...later, key: 'second' }),
  unschedule: (log, topic) => log.unschedule(topic, 'first'),
}

/** These do no harm if they run twice, so they may also end with the code of an outage or of a shutdown. */
const repeatable: Record<string, Write> = {
  trim: (log, topic) => log.trim(topic, { before: 2 }),
  deleteTopic: (log, topic) => log.deleteTopic(topic),
  setRetention: (log, topic) => log.setRetention(topic, { count: 5 }),
  setHold: (log, topic) => log.setHold(topic, 'billing', true),
  pauseConsumer: (log, topic) => log.pauseConsumer(topic, 'billing'),
  retryNow: (log, topic) => log.retryNow(topic, 'billing'),
  seek: (log, topic) => log.cursor(topic, 'billing').seek('end'),
  async commit(log, topic) {
    const cursor = log.cursor(topic, 'billing')
    await cursor.commit((await cursor.read().toArray())[0]!)
  },
  redact: (log, topic) =>
    log.redact(topic, { match: { types: [event.type] }, reason: 'asked', keepTags: [] }),
  runScheduled: async (log, topic) =>
    log.runScheduled(topic, (await log.scheduled(topic))[0]!.position),
  deleteCursor: (log, topic) => log.cursor(topic, 'billing').delete(),
  ack: async (log, topic) => (await take(log.consumer(topic, 'billing'))).ack(),
  nack: async (log, topic) =>
    (await take(log.consumer(topic, 'billing'))).nack({ delayMs: 3_600_000 }),
  replayDeadLetters: (log, topic) => log.replayDeadLetters(`${topic}-dead`),
  settleDeadLetter: async (log, topic) =>
    log.settleDeadLetter(`${topic}-dead`, (await log.seek(`${topic}-dead`, 1))!.id, 'discard'),
}

describe.each([true, false])('with idempotent: %s', (idempotent) => {
  lostAnswerTests('the gRPC client', async () => {
    const log = await memoryLog()
    const server = await TestServer.start(log)
    onTestFinished(() => server.stop(0).then(() => log.close()))
    const trap = await AnswerTrap.atPort(server.port)
    return {
      log,
      trap,
      open: () => connect(`goethe://${trap.address}`, { idempotent, connectTimeoutMs: 30_000 }),
    }
  })

  lostAnswerTests('the web client', async () => {
    const log = await memoryLog()
    const server = await WebServer.start(log)
    onTestFinished(() => server.stop(0).then(() => log.close()))
    const trap = await AnswerTrap.atPort(Number(new URL(server.url).port))
    return { log, trap, open: () => connectWeb(`http://${trap.address}`, { idempotent }) }
  })
})

describe.skipIf(process.platform === 'win32')('over a Unix socket', () => {
  lostAnswerTests('a shared directory', async () => {
    const directory = await SharedDirectory.create()
    onTestFinished(() => directory[Symbol.asyncDispose]())
    const log = await directory.open()
    const path = join(directory.path, socketNames(directory.path)[0]!)
    const hidden = join(directory.path, 'hidden')
    renameSync(path, hidden)
    const trap = await AnswerTrap.start({ path: hidden }, { path })
    return { log, trap, open: () => directory.open() }
  })
})

describe.skipIf(!hasPostgres)('with its own pool', () => {
  const database = useDatabase()
  lostAnswerTests('a log in PostgreSQL', async () => {
    const log = await database.open()
    const trap = await AnswerTrap.atPort(database.server.port)
    const address = `postgres://postgres@${trap.address}/postgres`
    return { log, trap, open: () => openPostgresLog(address, { schema: log.schema }) }
  })
})

function lostAnswerTests(title: string, start: () => Promise<Way>): void {
  test.each(['a signal', 'the deadline', 'close'])(
    `${title} does not deny a stored write that ends with %s`,
    async (ending) => {
      const skip = skippableTime()
      const { log, trap, open } = await start()
      onTestFinished(() => trap.cut())
      const rows = await Promise.all(
        Object.entries({ ...appends, ...repeatable }).map(async ([name, write]) => {
          const topic = `topic-${name}-1`
          const client = await open()
          await client.append(topic, event)
          await log.schedule(topic, 'reminder', later)
          await log.cursor(topic, 'billing').seek('start')
          if (name.includes('DeadLetter')) await giveUp(log, topic)
          if (name === 'retryNow') await delay(log, topic)
          const before = await stateOf(log, topic)
          trap.writes.set(topic, async () => !isDeepStrictEqual(await stateOf(log, topic), before))
          return { name, write, topic, client }
        }),
      )
      // Over HTTP, these requests do not name their topic.
      for (const name of ['ack', 'nack'])
        trap.writes.set(`/deliveries/${name}`, trap.writes.get(`topic-${name}-1`)!)
      const stop = new AbortController()
      const signal = (): AbortSignal => AbortSignal.any([stop.signal])
      const codes = rows.map(({ write, client, topic }) => codeOf(write(client, topic, signal())))
      for (const [topic, isStored] of trap.writes)
        await expect.poll(isStored, { message: topic }).toBe(true)

      await trap.hangUp()
      const closeAll = (): Promise<unknown> => Promise.all(rows.map(({ client }) => client.close()))
      const unsent = codeOf(rows[0]!.client.append('unsent', event, { signal: signal() }))
      if (ending === 'a signal') stop.abort()
      await skip(() =>
        Promise.all([unsent, ...codes, ending === 'close' && closeAll()]).then(closeAll),
      )

      for (const [index, { name }] of rows.entries()) {
        const allowed = ['GOETHE_DEADLINE', 'GOETHE_OUTCOME_UNKNOWN']
        if (name in repeatable) allowed.push('GOETHE_UNAVAILABLE', 'GOETHE_CLOSED')
        // The manual says that the event may or may not come again.
        if (['ack', 'nack'].includes(name)) allowed.push('GOETHE_DELIVERY_EXPIRED')
        expect.soft(allowed, `the code of ${name}`).toContain(await codes[index])
      }
      if (ending === 'a signal') expect(await unsent).toBe('GOETHE_ABORTED')
    },
  )
}

async function take(consumer: ConsumerApi): Promise<Delivery> {
  return (await consumer[Symbol.asyncIterator]().next()).value
}

async function giveUp(log: BasicLogApi, topic: string): Promise<void> {
  const consumer = log.consumer(topic, 'mailer', { maxAttempts: 1, deadLetter: `${topic}-dead` })
  await (await take(consumer)).nack()
  await consumer.close()
}

async function delay(log: BasicLogApi, topic: string): Promise<void> {
  const consumer = log.consumer(topic, 'billing')
  await (await take(consumer)).nack({ delayMs: later.delayMs })
  await consumer.close()
}

/** The number of jobs that are due in a day or later. */
async function farDelaysOf(log: BasicLogApi, topic: string): Promise<number> {
  const { delayed } = await log.describeConsumer(topic, 'billing').catch(() => ({ delayed: [] }))
  return delayed.filter(({ nextAttemptAt }) => +nextAttemptAt > Date.now() + 86_400_000).length
}

async function stateOf(log: BasicLogApi, topic: string): Promise<unknown> {
  const { retention } = await log.describe(topic).catch(() => ({ retention: null }))
  const cursors = (await log.cursors({ topic })).map(({ id, hold, paused, failed, retrying }) => [
    id,
    hold,
    paused,
    failed ?? 0,
    retrying ?? 0,
  ])
  const events = (await log.read(topic).toArray()).map((one) => one.toJSON())
  const scheduled = await log.scheduled(topic)
  return [events, retention, cursors, scheduled.length, await farDelaysOf(log, topic)]
}

function codeOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => 'no error',
    (error: GoetheError) => error.code,
  )
}

/** Returns a function that skips deadlines until a promise resolves. A shared log has no option for its deadline. */
function skippableTime(): (end: () => Promise<unknown>) => Promise<unknown> {
  const now = performance.now.bind(performance)
  let skippedMs = 0
  const spy = vi.spyOn(performance, 'now').mockImplementation(() => now() + skippedMs)
  onTestFinished(() => spy.mockRestore())
  return (end) => {
    const timer = setInterval(() => (skippedMs += deadlineMs), 20)
    // A consumer that closes has one timer for the whole deadline of its acks.
    const real = setTimeout
    const timers = vi
      .spyOn(globalThis, 'setTimeout')
      .mockImplementation((call, ms, ...rest) => real(call, ms === deadlineMs ? 20 : ms, ...rest))
    return end().finally(() => {
      clearInterval(timer)
      timers.mockRestore()
    })
  }
}
