/** The cursors and consumers of one process. */
import {
  type ConsumerApi,
  type ConsumerOptions,
  type CursorApi,
  type CursorOptions,
  CursorShell,
  type ReadTopics,
  RunningHandlers,
  checkConsumerOptions,
  checkOptions,
  nameBytes,
} from '@goethe/core/engine'
import type { LogContext } from '../context.js'
import { CursorCalls, type LocalWorkers } from '../cursor/cursor-calls.js'
import type { CursorName } from '../cursor/requests.js'
import type { Readers } from '../read/readers.js'
import { CursorNews } from './cursor-news.js'
import { PostgresConsumer } from './postgres-consumer.js'
import type { Worker } from './worker.js'

export class Consumers implements LocalWorkers {
  readonly #context: LogContext
  readonly #readers: Readers
  readonly #appendDue: () => Promise<void>
  readonly #news: CursorNews
  readonly #handlers = new RunningHandlers()
  readonly #workers = new Set<Worker>()

  constructor(context: LogContext, readers: Readers, appendDue: () => Promise<void>) {
    this.#context = context
    this.#readers = readers
    this.#appendDue = appendDue
    this.#news = new CursorNews(context)
  }

  cursor(topics: ReadTopics, consumer: string, options: CursorOptions | undefined): CursorApi {
    // A server passes the session of its client. Only a log with a bucket needs the point.
    checkOptions(options, ['match', 'hold', 'session', 'point'])
    return new CursorShell(
      topics,
      consumer,
      options,
      (cursor) => new CursorCalls(this.#context, this.#readers, this, cursor),
    )
  }

  consumer(
    topics: ReadTopics,
    consumer: string,
    options: ConsumerOptions | undefined,
  ): ConsumerApi {
    const settings = checkConsumerOptions(topics, options)
    nameBytes('consumer', consumer)
    const context = {
      ...this.#context,
      name: { topics: settings.topics.name, consumer },
      settings,
      readers: this.#readers,
      news: this.#news,
      appendDue: this.#appendDue,
    }
    return new PostgresConsumer(context, this.#handlers, (worker) => {
      this.#workers.add(worker)
      void worker.left.then(() => this.#workers.delete(worker))
    })
  }

  /** A change comes after the start of the workers that the program has started, and before their next events. */
  async around<Result>(
    { topics, consumer }: CursorName,
    change: () => Promise<Result>,
  ): Promise<Result> {
    const own = [...this.#workers].filter(
      ({ name }) => name.topics === topics && name.consumer === consumer,
    )
    for (const worker of own) await worker.asked
    try {
      return await change()
    } finally {
      for (const worker of own) worker.returnAhead()
    }
  }
}
