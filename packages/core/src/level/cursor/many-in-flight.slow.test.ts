// A cursor with many separate acknowledgements stores them as bits, without the ids of the events.
import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../event-log.js'

const count = 1000

/** Appends events one by one, and acknowledges every second of them but the first. */
async function withManyInFlight(): Promise<{ database: MemoryLevel; log: EventLog }> {
  const database = new MemoryLevel()
  const log = await EventLog.open(database)
  for (let at = 0; at < count; at++) await log.append('jobs', new Uint8Array(1))
  const acks: Promise<void>[] = []
  for await (const delivery of log.consumer('jobs', 'worker', {
    hold: false,
    maxInFlight: count,
  })) {
    if (delivery.event.sequence % 2 === 0) acks.push(delivery.ack())
    if (delivery.event.sequence === count) break
  }
  await Promise.all(acks)
  return { database, log }
}

it('delivers only the others after a restart, and then stands at the end', async () => {
  const { database, log } = await withManyInFlight()
  await log.close()
  await using again = await EventLog.open(database)
  expect((await again.cursors({ topic: 'jobs' }))[0]).toMatchObject({
    sequence: 0,
    acknowledgedAhead: count / 2,
    lag: count / 2,
  })
  const delivered: number[] = []
  for await (const delivery of again.consumer('jobs', 'worker', { maxInFlight: count })) {
    delivered.push(delivery.event.sequence)
    await delivery.ack()
    if (delivered.length === count / 2) break
  }
  expect(delivered).toEqual(Array.from({ length: count / 2 }, (_, at) => 2 * at + 1))
  const [last] = await again.read('jobs', { reverse: true, limit: 1 }).toArray()
  const [cursor] = await again.cursors({ topic: 'jobs' })
  expect(cursor).toMatchObject({ id: last!.id, sequence: count, lag: 0 })
  for await (const step of again.verify()) if ('problem' in step) expect(step).toBeUndefined()
})

it('finds the place behind acknowledged events, also if they were trimmed', async () => {
  const { database, log } = await withManyInFlight()
  const events = await log.read('jobs').toArray()
  await log.close()
  await using again = await EventLog.open(database)
  await again.trim('jobs', { before: 101 })
  const cursor = again.cursor('jobs', 'worker')
  await cursor.commit(events[500]!)
  const [found] = await again.cursors({ topic: 'jobs' })
  expect(found).toMatchObject({ id: events[501]!.id, sequence: 502 })
})

it('is refused by programs that do not know the format', async () => {
  const { database, log } = await withManyInFlight()
  await using _ = log
  const format = await database.get('!meta!format', { valueEncoding: 'view' })
  // The low bits have `attributes`. The highest says that a byte with `fields` follows.
  expect(Number(format![0]) & 0x7f).toBe(2)
})
