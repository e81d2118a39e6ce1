/** The consumers of one worker, which start, idle and stop together. */
import {
  type BasicLogApi,
  type ConsumerApi,
  type EventHandler,
  type RunOptions,
  isGoetheError,
} from '@goethe/core'

export interface Member {
  readonly consumer: ConsumerApi
  readonly handler: EventHandler
  readonly options: RunOptions
}

export class ConsumerSet {
  /** Resolves when all consumers have ended, with the error of the first one that has failed. */
  readonly ended: Promise<Error | undefined>
  readonly all: readonly ConsumerApi[]
  readonly #log: BasicLogApi

  /** If one consumer fails, all end. Otherwise the worker would seem healthy while some runs stall. */
  constructor(log: BasicLogApi, members: readonly Member[], onError: (error: unknown) => void) {
    this.#log = log
    this.all = members.map(({ consumer }) => consumer)
    const report = (error: unknown): void => {
      if (!isGoetheError(error, 'GOETHE_CLOSED')) onError(error)
    }
    let failure: Error | undefined
    const runs = members.map(async ({ consumer, handler, options }) => {
      try {
        await consumer.run(handler, { onError: report, ...options })
      } catch (cause) {
        if (isGoetheError(cause, 'GOETHE_CLOSED')) return
        if (failure !== undefined) return
        const message = `The worker has stopped, because its consumer '${consumer.consumer}' failed`
        onError((failure = new Error(message, { cause })))
        await Promise.allSettled(this.all.map((other) => other.close()))
      }
    })
    this.ended = Promise.allSettled(runs).then(() => failure)
  }

  /** One consumer can make work for another, so this repeats until a pass has changed nothing. */
  async idle(): Promise<void> {
    for (;;) {
      const before = await this.#log.history()
      for (const consumer of this.all) await consumer.idle()
      if ((await this.#log.history()).point === before.point) return
    }
  }

  async close(timeoutMs: number | undefined): Promise<void> {
    await Promise.all(this.all.map((consumer) => consumer.close({ timeoutMs })))
    await this.ended
  }
}
