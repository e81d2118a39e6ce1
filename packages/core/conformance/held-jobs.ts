/** Workers whose handlers run until the test ends them. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerApi, ConsumerOptions, Delivery } from '../src/contract/api/consumer-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { assertEqual } from './assert.js'

export interface HeldJob {
  readonly text: string
  readonly delivery: Delivery
  /** Settles the delivery, by default with an ack, and returns from the handler. Resolves when that is stored. */
  end(settle?: (delivery: Delivery) => Promise<void>): Promise<void>
}

export class HeldJobs {
  readonly #log: EventLogApi
  /** Jobs that have started, and that `next` has not returned yet. */
  readonly #started: HeldJob[] = []
  readonly #limitedTopics = new Set<string>()
  #failure: unknown
  #wake: (() => void) | undefined

  constructor(log: EventLogApi) {
    this.#log = log
  }

  /** Starts a worker of the consumer 'worker'. It ends with the log. */
  start(topics: ReadTopics, options: ConsumerOptions = {}, concurrency = 1): ConsumerApi {
    const worker = this.#log.consumer(topics, 'worker', options)
    if (options.limit !== undefined) this.#limitedTopics.add(JSON.stringify(topics))
    const running = worker.run((_, delivery) => this.#hold(delivery), {
      concurrency,
      onError: () => undefined,
    })
    running.catch((error: unknown) => {
      this.#failure ??= error
      this.#wake?.()
    })
    return worker
  }

  /** Waits until a job starts. Rejects if a worker has failed. */
  async next(): Promise<HeldJob> {
    while (this.#started.length === 0) {
      if (this.#failure !== undefined) throw this.#failure as Error
      await new Promise<void>((resolve) => (this.#wake = resolve))
    }
    return this.#started.shift()!
  }

  async take(count: number): Promise<HeldJob[]> {
    const jobs: HeldJob[] = []
    while (jobs.length < count) jobs.push(await this.next())
    return jobs
  }

  /** Acknowledges the next jobs as they start, and returns their texts. */
  async finish(count: number): Promise<string[]> {
    const texts: string[] = []
    while (texts.length < count) {
      const job = await this.next()
      texts.push(job.text)
      await job.end()
    }
    return texts
  }

  /** Asserts that no job starts while the log answers some calls. */
  async assertNone(): Promise<void> {
    for (let round = 0; round < 6; round++) await this.#log.append('other', 'x')
    const texts = this.#started.map(({ text }) => text)
    assertEqual(texts, [], 'the jobs that should not have started')
  }

  /** Like `assertNone`, after the log knows a worker of these topics, and its limit if it has one. */
  async assertWaits(topics: ReadTopics): Promise<void> {
    const hasLimit = this.#limitedTopics.has(JSON.stringify(topics))
    for (;;) {
      const { instances, limit } = await this.#log.describeConsumer(topics, 'worker')
      if (instances !== 0 && (!hasLimit || limit !== undefined)) break
    }
    await this.assertNone()
  }

  #hold(delivery: Delivery): Promise<void> {
    return new Promise((resolve) => {
      delivery.signal.addEventListener('abort', () => resolve(), { once: true })
      const end: HeldJob['end'] = (settle = ({ ack }) => ack()) => {
        resolve()
        return settle(delivery)
      }
      this.#started.push({ text: delivery.event.text(), delivery, end })
      this.#wake?.()
    })
  }
}
