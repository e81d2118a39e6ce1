/** Which writes of a busy worker are synced, and that no ack resolves before its sync. */
import { describe, expect, it } from 'vitest'
import { type Delivery, EventLog } from '../../../../index.js'
import { manualClock } from '../../../../testing/manual-clock.js'
import { nextTurn } from '../../../../contract/support/next-turn.js'
import { unsyncedAcksMsMax, unsyncedWritesMax } from '../tuning.js'
import { wholeCursorRowsMax } from '../../../cursor/tuning.js'
import { NotingLevel } from '../../../../../tests-support/noting-level.js'

const counted = { maxAttempts: 100, deadLetter: 'dead' }

/** Each job has had one attempt, so the next one waits for its write. */
async function queueOf(
  count: number,
  durability: 'fsync' | 'os' = 'fsync',
  orderedBatches = false,
) {
  // As in a directory, a commit first waits for a turn, so that an ack and the next start share it.
  const database = Object.assign(new NotingLevel(), { nextTurn })
  Object.assign(database.supports, { orderedBatches })
  const clock = manualClock()
  const log = await EventLog.open(database, { clock, durability })
  await log.append('jobs', Array<string>(count).fill('job'))
  let left = count
  for await (const _ of log.consumer('jobs', 'worker', { maxInFlight: count }))
    if (--left === 0) break
  database.synced = []
  const worker = log.consumer('jobs', 'worker', counted)
  /** Resolves with whether a synced write has ended between the call and its response. */
  const ack = async (delivery: Delivery): Promise<boolean> => {
    const before = database.synced.length
    await delivery.ack()
    return database.synced.slice(before, database.ended).includes(true)
  }
  const syncs = (): number => database.synced.filter(Boolean).length
  return { database, clock, log, worker, ack, syncs, [Symbol.asyncDispose]: () => log.close() }
}

it.each([1, 10])('quick jobs share their syncs at concurrency %i', async (concurrency) => {
  await using queue = await queueOf(600)
  const acks: Promise<boolean>[] = []
  const { worker } = queue
  const running = worker.run((_, delivery) => void acks.push(queue.ack(delivery)), { concurrency })
  await worker.idle()
  expect(queue.database.synced.at(-1)).toBe(true)
  expect(await Promise.all(acks)).toEqual(Array<boolean>(600).fill(true))
  expect(queue.syncs()).toBeLessThan(15)
  expect(queue.syncs()).toBeGreaterThan(1 + 600 / (unsyncedWritesMax + 1))
  await worker.close()
  await running
})

it.for([
  ['are all synced on a store that may lose an earlier write and keep a later one', false],
  ['share their syncs on a store that keeps the order of its writes', true],
] as const)('the deltas of a cursor %s', async ([, orderedBatches]) => {
  const [delayed, quick] = [2 * wholeCursorRowsMax, 100]
  await using queue = await queueOf(delayed + quick, 'fsync', orderedBatches)
  const { worker, database } = queue
  let running!: Promise<void>
  await new Promise<void>((resolve) => {
    running = worker.run(({ sequence }, delivery) => {
      // Events with the same time would share one row.
      if (sequence <= delayed) return delivery.nack({ delayMs: 60_000 + 1000 * sequence })
      if (sequence === delayed + 1) database.synced = []
      if (sequence === delayed + quick) resolve()
    })
  })
  const unsynced = database.synced.length - queue.syncs()
  if (orderedBatches) expect(unsynced).toBeGreaterThan(quick / 2)
  else expect(unsynced).toBe(0)
  await worker.close()
  await running
})

it('handlers that await their acks share the syncs too', async () => {
  await using queue = await queueOf(200)
  const acks: boolean[] = []
  const { worker } = queue
  const running = worker.run(async (_, delivery) => acks.push(await queue.ack(delivery)), {
    concurrency: 20,
  })
  await worker.idle()
  expect(acks).toEqual(Array<boolean>(200).fill(true))
  expect(queue.syncs()).toBeLessThan(40)
  await worker.close()
  await running
})

it('a worker with one slow handler needs one write for each job', async () => {
  await using queue = await queueOf(20)
  const { worker, database } = queue
  const writesAtStart: number[] = []
  const running = worker.run(async () => {
    writesAtStart.push(database.synced.length)
    await nextTurn().then(nextTurn)
  })
  await worker.idle()
  const first = writesAtStart[0]!
  expect(writesAtStart).toEqual(writesAtStart.map((_, index) => first + index))
  expect(database.synced.slice(first)).toEqual(Array<boolean>(20).fill(true))
  await worker.close()
  await running
})

it('acks wait for their sync only for a short time, although jobs keep starting', async () => {
  await using queue = await queueOf(40)
  const { worker, clock } = queue
  const running = worker.run(() => clock.advance(unsyncedAcksMsMax))
  await worker.idle()
  expect(queue.syncs()).toBeGreaterThanOrEqual(19)
  await worker.close()
  await running
})

it('a store that does not sync gets no further write for the acks', async () => {
  await using queue = await queueOf(20, 'os')
  const { worker, database } = queue
  let writesBeforeLastAck = 0
  const running = worker.run(
    async ({ sequence }) => {
      if (sequence < 20) return
      await nextTurn().then(nextTurn).then(nextTurn)
      writesBeforeLastAck = database.synced.length
    },
    { concurrency: 10 },
  )
  await worker.idle()
  // One write takes the cursor, and each job has one.
  expect(writesBeforeLastAck).toBe(21)
  await worker.close()
  await running
})

it('the history counts an ack whose sync changes nothing else', async () => {
  await using queue = await queueOf(2)
  const deliveries = queue.worker[Symbol.asyncIterator]()
  const first = await deliveries.next()
  const before = await queue.log.history()
  await Promise.all([first.value!.ack(), deliveries.next()])
  expect(queue.database.synced.slice(-2)).toEqual([false, true])
  expect((await queue.log.history()).point).not.toEqual(before.point)
})

describe('acks that are written and wait for their sync resolve after it', () => {
  const endings: Record<string, (log: EventLog) => Promise<unknown>> = {
    'the log closes': (log) => log.close(),
    'a seek moves the cursor': (log) => log.cursor('jobs', 'worker').seek('end'),
    'the cursor is deleted': (log) => log.cursor('jobs', 'worker').delete(),
    'the topic is deleted': (log) => log.deleteTopic('jobs'),
    'a reader takes the cursor': (log) => log.cursor('jobs', 'worker').read({ limit: 1 }).toArray(),
    'a worker with an order joins': async (log) => {
      const other = log.consumer('jobs', 'worker', { ...counted, orderBy: 'topic' })
      const running = other.run(() => undefined, { onError: () => undefined })
      await other.idle()
      await other.close()
      await running
    },
  }

  it.each(Object.entries(endings))('if %s', async (_, end) => {
    await using queue = await queueOf(10)
    const acks: Promise<boolean>[] = []
    let onEnd!: (ending: Promise<unknown>) => void
    const ended = new Promise((resolve) => (onEnd = resolve))
    let lastWrites: unknown[] | undefined
    const handle = (_event: unknown, delivery: Delivery): unknown => {
      if (acks.length < 5) return void acks.push(queue.ack(delivery))
      if (lastWrites !== undefined) return undefined
      lastWrites = queue.database.synced.slice(-3)
      onEnd(end(queue.log))
      // This handler keeps the worker from starting another job, until the acks have resolved.
      return Promise.all(acks)
    }
    const running = queue.worker.run(handle, { onError: () => undefined }).catch(() => undefined)
    await ended
    expect(lastWrites).toEqual([false, false, false])
    expect(await Promise.all(acks)).toEqual(Array<boolean>(5).fill(true))
    await queue.worker.close()
    await running
  })
})

it('acks reject if the write fails that should sync them', async () => {
  await using queue = await queueOf(10)
  const acks: Promise<unknown>[] = []
  const { worker, database } = queue
  const handle = (_event: unknown, delivery: Delivery): void => {
    acks.push(delivery.ack().catch((error: { code: string }) => error.code))
    if (acks.length === 1) database.failsSyncs = true
  }
  const running = worker.run(handle, { onError: () => undefined })
  await expect(running).rejects.toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
  expect(await Promise.all(acks)).toEqual(Array<string>(10).fill('GOETHE_WRITE_FAILED'))
})
