/**
 * Consumers with `orderBy` under random failures, restarts and crashes, while others append. Each
 * event must be handled, and those with the same value one after the other.
 */
import { setImmediate } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { type Consumer, EventLog, type OwnDelivery } from '../../../../index.js'
import { OrderedWork } from '../../../../../tests-support/ordered-work.js'
import { problemsOf } from '../../../../../tests-support/problems.js'
import type { Random } from '../../../../../tests-support/random.js'
import { assertForSeeds, randomTimeout } from '../../../../../tests-support/seeds.js'

type Database = MemoryLevel<Uint8Array, Uint8Array>

const views = { keyEncoding: 'view', valueEncoding: 'view' } as const
const topics = { prefix: 'order-' }
const customers = ['customer:1', 'customer:2', 'customer:3']

it(
  'handle each event, and those with the same value in order',
  { timeout: randomTimeout },
  async () => {
    await assertForSeeds(12, async (random) => {
      const orderBy = random.pick(['topic', 'customer'])
      const run = new Run(random, orderBy)
      for (let life = random.int(1, 4); life > 0; life--) await run.live(random.int(5, 40))
      await run.finish()
    })
  },
)

class Run {
  readonly #random: Random
  readonly #orderBy: string
  readonly #deadLetter: string | undefined
  readonly #work: OrderedWork
  #database: Database = new MemoryLevel(views)
  #failure: unknown
  readonly #dead = new Set<bigint>()

  constructor(random: Random, orderBy: string) {
    this.#random = random
    this.#orderBy = orderBy
    this.#deadLetter = random.pick([undefined, 'dead'])
    this.#work = new OrderedWork((event) => {
      return orderBy === 'topic'
        ? [event.topic]
        : event.tags.filter((tag) => customers.includes(tag))
    })
  }

  /** Opens the log, appends and consumes, and ends with a close or a crash. */
  async live(events: number): Promise<void> {
    const log = await this.#open()
    const target = this.#work.storedCount + this.#random.int(0, events / 2)
    const writing = Promise.all([1, 2].map(() => this.#write(log, events)))
    const cursor = log.cursor(topics, 'worker')
    const workers = await this.#consume(log, async () => {
      return this.#work.storedCount >= target || (await cursor.lag()) === 0
    })
    await writing
    const crashes = this.#random.chance(0.5)
    const { state } = this.#work
    const left = crashes ? await copyOf(this.#database) : undefined
    await Promise.all([log.close(), ...workers])
    this.#work.reopen(crashes ? state : this.#work.state)
    if (left === undefined) await this.#database.open()
    else this.#database = left
  }

  /** Handles all events that are left. */
  async finish(): Promise<void> {
    await using log = await this.#open()
    const all = await log.read(topics).toArray()
    const cursor = log.cursor(topics, 'worker')
    const workers = await this.#consume(log, async () => (await cursor.lag()) === 0)
    await Promise.all([log.close(), ...workers])
    this.#work.end(all.filter(({ id }) => !this.#dead.has(id)))
    await this.#database.open()
    await using last = await EventLog.open(this.#database)
    expect(await last.cursor(topics, 'worker').lag()).toBe(0)
    expect(await problemsOf(last)).toEqual([])
  }

  async #open(): Promise<EventLog> {
    const log = await EventLog.open(this.#database)
    log.on('deadLetter', ({ event }) => this.#dead.add(event.id))
    return log
  }

  async #write(log: EventLog, count: number): Promise<void> {
    for (let written = 0; written < count;) {
      const batch = Array.from({ length: this.#random.int(1, 5) }, () => ({
        tags: customers.filter(() => this.#random.chance(0.4)),
        payload: 'x',
      }))
      await log.append(this.#random.pick(['order-1', 'order-2', 'order-3', 'mails']), batch)
      written += batch.length
    }
  }

  /** Starts instances, and replaces some of them, until `isEnough`. */
  async #consume(log: EventLog, isEnough: () => Promise<boolean>): Promise<Promise<void>[]> {
    const workers: Promise<void>[] = []
    const open = new Set<Consumer>()
    const start = (): void => {
      const consumer = log.consumer(topics, 'worker', {
        orderBy: this.#orderBy,
        maxInFlight: this.#random.pick([1, 2, 10]),
        retryDelayMs: 1,
        ...(this.#deadLetter !== undefined && { deadLetter: this.#deadLetter, maxAttempts: 2 }),
      })
      open.add(consumer)
      const worker = this.#handleAll(log, consumer)
      worker.catch((error: unknown) => (this.#failure ??= error))
      workers.push(worker)
    }
    for (let count = this.#random.int(1, 3); count > 0; count--) start()
    while (this.#failure === undefined && !(await isEnough())) {
      // Lets timers fire.
      await setImmediate()
      if (!this.#random.chance(0.05)) continue
      start()
      const [first] = open
      open.delete(first!)
      this.#work.left(first)
      await first!.close()
    }
    if (this.#failure !== undefined) throw this.#failure as Error
    return workers
  }

  async #handleAll(log: EventLog, consumer: Consumer): Promise<void> {
    const running = new Set<Promise<void>>()
    try {
      for await (const delivery of consumer) {
        const check = this.#work.begin(delivery.event, consumer, this.#isLast(delivery))
        await this.#check(log, check)
        const handled = this.#handle(log, consumer, delivery).finally(() => running.delete(handled))
        running.add(handled)
      }
    } catch (error) {
      if ((error as { code?: string }).code !== 'GOETHE_CLOSED') throw error
    }
    await Promise.all(running)
  }

  /** Checks that an event did not come before its turn. */
  async #check(log: EventLog, check: ReturnType<OrderedWork['begin']>): Promise<void> {
    const all = await log.read(topics).toArray()
    try {
      check(all, this.#dead)
    } catch {
      // Behind this append, all dead letters are stored that let the event go.
      await log.append('mails', 'x')
      await setImmediate()
      check(all, this.#dead)
    }
  }

  #isLast({ attempt }: OwnDelivery): boolean {
    return this.#deadLetter !== undefined && attempt >= 2
  }

  async #handle(log: EventLog, consumer: Consumer, delivery: OwnDelivery): Promise<void> {
    const { event, ack, nack } = delivery
    const isLast = this.#isLast(delivery)
    try {
      for (let turns = this.#random.int(0, 3); turns > 0; turns--) await log.read('mails').toArray()
      const isNacked = this.#random.chance(0.3)
      if (isNacked && !isLast) this.#work.failed(event, consumer)
      else this.#work.done(event, consumer)
      await (isNacked ? nack(this.#random.chance(0.5) ? { delayMs: 0 } : {}) : ack())
      if (!isNacked || isLast) this.#work.stored(event)
    } catch (error) {
      // The instance was closed, or the log.
      const { code = '' } = error as { code?: string }
      if (code !== 'GOETHE_CLOSED' && code !== 'GOETHE_DELIVERY_EXPIRED') throw error
    }
  }
}

/** What a crash at this moment would leave. */
async function copyOf(database: Database): Promise<Database> {
  const copy = new MemoryLevel<Uint8Array, Uint8Array>(views)
  for await (const [key, value] of database.iterator()) await copy.put(key, value)
  return copy
}
