/** A process that writes, follows and consumes. It ends with an error if one of its calls fails. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Delivery, LogEvent } from '@goethe/core'
import { isGoetheError, openPostgresLog } from '@goethe/postgres'
import { newPool } from '../../../packages/postgres/tests-support/connections.js'
import { report, seenOf, topics } from './reports.js'
import { Writer } from './writer.js'

export interface Job {
  readonly name: string
  readonly address: string
}

/** Short, so that the events of a killed or paused process soon go to another one. */
export const ackTimeoutMs = 1000

/** The longest rest between two writes of one way. */
const restMsMax = 800

/** Stops writing at the first line of its input, and closes the log at the end of it. */
export async function work({ name, address }: Job): Promise<void> {
  const pool = newPool(address, { max: 8, idleTimeoutMillis: 0 })
  const log = await openPostgresLog(pool, { deadlineMs: 300_000 })
  log.on('error', (error) => assert.fail(error))
  const reader = log.read(topics, { from: 'end', follow: true })
  const consumer = log.consumer(topics, 'billing', { orderBy: 'customer', ackTimeoutMs })
  const [reading, consuming] = [follow(reader), consume(consumer)]

  const ended = once(process.stdin, 'end')
  let isOver = false
  process.stdin.once('data', () => (isOver = true))
  const repeat = async (write: () => Promise<unknown>): Promise<void> => {
    for (; !isOver; await sleep(Math.random() * restMsMax)) await write()
  }
  await Promise.all(Object.values(new Writer(name, log, pool).ways).map(repeat))
  report({ type: 'stopped' })
  await ended
  await Promise.all([reader.close(), reading, consumer.close(), consuming])
  await log.close()
  await pool.end()
}

async function follow(events: AsyncIterable<LogEvent>): Promise<void> {
  const sequences = new Map<string, number>()
  let lastId = 0n
  for await (const event of events) {
    const expected = (sequences.get(event.topic) ?? event.sequence - 1) + 1
    assert.ok(event.sequence === expected && event.id > lastId, 'A reader has lost its place')
    sequences.set(event.topic, event.sequence)
    lastId = event.id
    report({ type: 'read', event: seenOf(event) })
  }
}

async function consume(deliveries: AsyncIterable<Delivery>): Promise<void> {
  // A failure of `handle` is an unhandled rejection, which ends the process.
  for await (const delivery of deliveries) void handle(delivery)
}

/** Takes a while and sometimes fails, so that a later event of the customer would overtake this one if it could. */
async function handle(delivery: Delivery): Promise<void> {
  const facts = { event: seenOf(delivery.event), attempt: delivery.attempt }
  report({ type: 'received', ...facts })
  await sleep(Math.random() * 10)
  try {
    if (Math.random() < 0.05) return await delivery.nack({ delayMs: 20 })
    report({ type: 'handled', ...facts })
    await delivery.ack()
    report({ type: 'acked', ...facts })
  } catch (error) {
    if (!isGoetheError(error, 'GOETHE_DELIVERY_EXPIRED')) throw error
  }
}
