/**
 * What must happen beside jobs that never succeed: the others start, and the troubled ones have their turns and their
 * end. A new consumer works through all that the log has. Its bounds count starts, so no machine is too slow for them.
 */
import type { ConsumerOptions, Delivery, EventLogApi } from '@goethe/core'
import { check } from '../check.js'
import { deadLetterTopic } from '../choices.js'
import { never } from '../history/span.js'
import { type World, orCode } from '../world.js'

export type Decision = 'ack' | 'nack' | 'postpone'

/** Runs a worker of the new consumer. Its handler may decide nothing. Returns a function that ends it. */
type Start = (
  options: ConsumerOptions,
  decide: (delivery: Delivery) => Promise<Decision | undefined>,
) => () => Promise<void>

/** The starts by which prefetching and a slow read may delay a job. */
const slack = 20

const all = { topics: '*', withoutCopies: true } as const

export class TroubledJobs {
  /** The id of each job that has started, in their order. */
  readonly #starts: bigint[] = []
  /** The first jobs, which never succeed. */
  readonly #troubled = new Set<bigint>()
  readonly #troubledMax: number

  constructor(
    private readonly world: World,
    private readonly log: EventLogApi,
    private readonly name: string,
    private readonly start: Start,
  ) {
    this.#troubledMax = world.random.int(1, 3)
  }

  /** The troubled jobs come back for ever. Each other one must start all the same. */
  async takeTurns(limits: ConsumerOptions): Promise<void> {
    const { random, history, round } = this.world
    const trouble = random.pick(['nack', 'postpone'] as const)
    const maxInFlight = random.pick([1, 1, 3, 256])
    const jobs = history.present.filter((event) => event.staysIn(all, never))
    // Each value of `limitEach` may have a turn between two turns of one value.
    const values = limits.limitEach === undefined ? 1 : this.#valuesOf(limits.limitEach.by)
    const startsMax = (3 * jobs.length + slack) * values
    const hasStarted = ({ id }: { id: bigint }): boolean => this.#starts.includes(id)
    const options = { ...limits, maxInFlight, retryDelayMs: 0, ackTimeoutMs: 1e9 }
    await this.#run(
      options,
      trouble,
      () => this.#starts.length > startsMax || jobs.every(hasStarted),
    )
    const promise = 'No job starves'
    round.judges.push(() => {
      const starved = jobs.filter((event) => event.staysIn(all, never) && !hasStarted(event))
      check(promise, starved.length === 0, starved, 'wait after', this.#starts.length, 'starts')
      if (trouble !== 'nack' || maxInFlight > 1) return
      const waitMax = (2 * this.#troubledMax + 2) * values
      for (const { id } of jobs.filter(
        (one) => this.#troubled.has(one.id) && one.staysIn(all, never),
      )) {
        const waited = this.#longestWait(id)
        check(promise, waited <= waitMax, 'the retry of', id, 'waits for', waited, 'starts')
      }
    })
  }

  /** The troubled jobs fail, or outlast their timeout. Nothing interrupts the worker, so no attempt is repeated. */
  async end(limits: ConsumerOptions): Promise<void> {
    const { random } = this.world
    const maxAttempts = random.int(1, 3)
    const options = { ...limits, maxAttempts, deadLetter: deadLetterTopic, ackTimeoutMs: 5000 }
    const loops = (id: bigint): boolean =>
      this.#starts.filter((one) => one === id).length > maxAttempts
    const trouble = random.pick(['nack', undefined, undefined] as const)
    await this.#run({ ...options, retryDelayMs: 0 }, trouble, () => this.#starts.some(loops))
    const id = this.#starts.find(loops)
    check(
      'Attempts are bounded',
      id === undefined,
      id,
      'begins more often than',
      maxAttempts,
      'times',
    )
  }

  /** Runs until `isOver`, or until the consumer is idle. */
  async #run(
    options: ConsumerOptions,
    trouble: Decision | undefined,
    isOver: () => boolean,
  ): Promise<void> {
    const { world, name } = this
    const stop = this.start(options, async ({ event: { id } }) => {
      this.#starts.push(id)
      if (this.#troubled.size < this.#troubledMax) this.#troubled.add(id)
      // Otherwise retries at once might leave no turn of the event loop to anything else.
      await world.turn()
      return this.#troubled.has(id) ? trouble : 'ack'
    })
    const watcher = this.log.consumer('*', name)
    let isIdle = false
    const idle = orCode(watcher.idle(), 'GOETHE_CLOSED').then(() => (isIdle = true))
    await world.until(`each job of ${name} has its turn`, () => isIdle || isOver())
    await Promise.all([watcher.close(), idle, stop()])
  }

  #valuesOf(by: string): number {
    const keys = this.world.history.present.map(({ topic, content }) =>
      by === 'topic' ? topic : content.tags?.find((tag) => tag.startsWith(by)),
    )
    return new Set([undefined, ...keys]).size
  }

  /** The most starts of other jobs after one of this job. */
  #longestWait(id: bigint): number {
    let [longest, last] = [0, this.#starts.indexOf(id)]
    for (let at = last + 1; at < this.#starts.length; at++) {
      if (this.#starts[at] === id) last = at
      longest = Math.max(longest, at - last)
    }
    return longest
  }
}
