import { MemoryLevel } from 'memory-level'
import { expect, onTestFinished, test } from 'vitest'
import { EventLog } from '../../level/event-log.js'
import { manualClock } from '../../testing.js'
import type { BatchHandler, BatchWorker } from '../api/batch-api.js'
import type { ConsumerOptions, Delivery } from '../api/consumer-api.js'
import type { LogEvent } from '../api/log-event.js'
import { type LinkedOptions, batchLinkKey } from '../consumer/batch-link.js'
import { PermanentError } from '../consumer/permanent-error.js'
import { nextTurn } from '../support/next-turn.js'
import { runBatches } from './run-batches.js'

const down = new Error('down')

/** With this, a worker postpones nothing, and works through its events in their order. */
const rateLimit = { limit: { name: 'rate', count: 10_000, perMs: 1 } }

/** Starts a worker on a backlog. `errorOf` says with which error the event of a sequence fails its call. */
async function start(
  backlog: number,
  errorOf: (sequence: number) => Error | undefined,
  options: ConsumerOptions = {},
  size = 20,
) {
  const clock = manualClock()
  const log = await EventLog.open(new MemoryLevel(), { clock })
  const append = (count: number) => log.append('a', Array<string>(count).fill('e'))
  await append(backlog)
  const seen = { calls: 0, deliveries: 0, handled: 0, failed: 0, dead: 0, warnings: [] as string[] }
  const order: number[] = []
  const { maxAttempts = 20 } = options
  const onWarning = (text: string): void => void seen.warnings.push(text)
  const worker = log.consumer('a', 'w', { ...options, maxAttempts, deadLetter: 'dead', onWarning })
  const handler: BatchHandler = (events) => {
    seen.calls++
    const error = events.map(({ sequence }) => errorOf(sequence)).find(Boolean)
    if (error !== undefined) throw error
    seen.handled += events.length
    order.push(...events.map(({ sequence }) => sequence))
  }
  const run: typeof worker.run = (handle, runOptions) =>
    worker.run((event, delivery) => {
      seen.deliveries++
      return handle(event, delivery)
    }, runOptions)
  const counting = { consumer: worker.consumer, run, close: () => worker.close() }
  const running = runBatches(counting, handler, {
    size,
    onError(_, { attempt }) {
      seen.failed++
      if (attempt === maxAttempts) seen.dead++
    },
    onBatchError() {},
  })
  onTestFinished(async () => {
    await Promise.all([worker.close(), running])
    await log.close()
  })
  async function settle(): Promise<void> {
    for (let stillTurns = 0; stillTurns < 8; stillTurns++) {
      const before = seen.calls + seen.deliveries
      await nextTurn()
      if (seen.calls + seen.deliveries !== before) stillTurns = 0
    }
  }
  /** The time moves only while the worker waits. */
  async function wait(ms: number): Promise<void> {
    for (let leftMs = ms; leftMs > 0; leftMs -= 50) {
      clock.advance(50)
      await settle()
    }
  }
  await settle()
  return { log, append, seen, order, wait }
}

test('a new event gets past the retries of a row of bad events', async () => {
  const { append, seen, wait } = await start(100, (sequence) =>
    sequence <= 100 ? down : undefined,
  )
  await wait(5000)
  await append(1)
  await wait(8000)
  expect([seen.handled, seen.dead]).toEqual([1, 0])
})

test('a batch of bad retries makes no healthy worker pause', async () => {
  const { seen } = await start(
    600,
    (sequence) => (sequence % 2 === 1 && sequence < 120 ? down : undefined),
    {},
    60,
  )
  expect(seen.handled).toBe(540)
})

test('an outage gets ten calls a second, and one warning', async () => {
  const { seen, wait } = await start(1000, () => down)
  expect(seen.calls).toBe(33)
  await wait(3000)
  expect(seen.calls).toBe(63)
  expect(seen.warnings).toEqual([
    expect.stringMatching(/^Consumer 'w' of topic 'a' .*PermanentError.*\[GOETHE_BATCHES_PAUSE\]$/),
  ])
})

test('a failed probe uses no attempt', async () => {
  const { seen, wait } = await start(1000, () => down, { maxAttempts: 2 })
  const { failed } = seen
  await wait(2000)
  expect(seen.deliveries).toBeGreaterThan(500)
  expect(seen.failed).toBe(failed)
})

test('a probe with a PermanentError makes its dead letter at once', async () => {
  const bad = new PermanentError('bad')
  const { log } = await start(40, (sequence) => (sequence === 40 ? bad : down))
  expect(await log.read('dead').toArray()).toHaveLength(1)
})

test('after an outage, no postponed event waits', async () => {
  let error: Error | undefined = down
  const { seen, wait } = await start(1000, () => error)
  await wait(1000)
  error = undefined
  await wait(100)
  expect(seen.handled).toBe(1000)
})

test.for([500, 600, 700, 800])('one pause notices the end of an outage of %i ms', async (ms) => {
  let error: Error | undefined = down
  const { seen, wait } = await start(70, () => error)
  await wait(ms)
  error = undefined
  await wait(100)
  expect(seen.handled).toBeGreaterThan(0)
})

test('a worker with a single attempt keeps its order in an outage', async () => {
  let error: Error | undefined = down
  const { seen, order, wait } = await start(200, () => error, { maxAttempts: 1 })
  await wait(500)
  error = undefined
  await wait(100)
  expect(seen.handled + seen.dead).toBe(200)
  expect(order).toEqual(order.toSorted((one, other) => one - other))
})

test.for([
  [105, 2],
  [130, 3],
])(
  'an outage makes no more dead letters of %i events than if they kept their order',
  async ([backlog, maxAttempts]) => {
    const inOrder = await start(backlog!, () => down, { maxAttempts, ...rateLimit }, 50)
    const looking = await start(backlog!, () => down, { maxAttempts }, 50)
    for (let second = 0; second < 80 && looking.seen.dead < 20; second++) {
      await Promise.all([inOrder.wait(1000), looking.wait(1000)])
      expect(looking.seen.dead).toBeLessThanOrEqual(inOrder.seen.dead)
    }
    expect(inOrder.seen.dead).toBeGreaterThan(20)
  },
)

test.for<[string, number, ConsumerOptions]>([
  ['has a rate limit', 1000, rateLimit],
  ['holds all events', 39, {}],
])('a worker that %s postpones nothing', async ([, backlog, options]) => {
  const { seen, wait } = await start(backlog, () => down, options)
  await wait(2000)
  expect(seen.deliveries).toBe(Math.min(backlog, 40) + seen.failed)
})

test('an outage makes a worker postpone only about 20,000 events', async () => {
  const clock = manualClock()
  const heldMax = 2000
  let [lastId, postponed] = [0n, 0]
  const postpone = async (): Promise<void> => void postponed++
  // This log has an endless backlog, and costs far less than a real one.
  const worker: BatchWorker = {
    async run(handle, options) {
      const link = (options as LinkedOptions)[batchLinkKey]!
      link.start({ clock, ackTimeoutMs: 1, settings: { maxInFlight: heldMax, onWarning() {} } })
      const signal = new AbortController().signal
      const work = Array.from({ length: heldMax }, async () => {
        for (;;) {
          const event = { id: ++lastId } as LogEvent
          const delivery = { event, attempt: 1, signal, postpone } as unknown as Delivery
          await (handle(event, delivery) as Promise<void>).catch(() => undefined)
          await nextTurn()
        }
      })
      await Promise.all(work)
    },
    close: async () => undefined,
  }
  void runBatches(worker, () => Promise.reject(down), { size: heldMax / 2 })
  for (let pauses = 0; pauses < 30; pauses++) {
    await nextTurn()
    await nextTurn()
    clock.advance(100)
  }
  expect(Math.floor(postponed / 1000)).toBe(20)
})
