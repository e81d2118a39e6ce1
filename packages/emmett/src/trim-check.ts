/** Keeps a projector from building a read model that lacks trimmed events. */
import { type BasicLogApi, GoetheError } from '@goethe/core'
import { isMissedByRead } from '@goethe/core/internal/read'
import { mayFeedReadModel, trimmedTopics } from '@goethe/core/internal/removal'

export class TrimCheck {
  readonly #log: BasicLogApi
  readonly #processorId: string
  readonly #types: readonly string[] | undefined
  /** Set from `beforeStart` until the first batch. */
  #lastIdAtStart: bigint | undefined

  /** `types` is undefined if the projector does not tell them. */
  constructor(log: BasicLogApi, processorId: string, types: readonly string[] | undefined) {
    this.#log = log
    this.#processorId = processorId
    this.#types = types
  }

  /** Call it before a projector reads from the start of the log. */
  async beforeStart(): Promise<void> {
    const [last] = await this.#log.read('*', { reverse: true, limit: 1 }).toArray()
    this.#lastIdAtStart = last?.id
    await this.#assertNoneTrimmed()
  }

  /** A trim may have come between the first check and the read. So if the read begins with older events, this checks again. */
  async beforeBatch(firstId: bigint): Promise<void> {
    const lastId = this.#lastIdAtStart
    this.#lastIdAtStart = undefined
    if (lastId !== undefined && firstId <= lastId) await this.#assertNoneTrimmed()
  }

  /** The error of a read that a trim has overtaken names options that Emmett's consumers lack, so this replaces it. */
  explain(error: unknown): unknown {
    return isMissedByRead(error) ? this.#error(String((error as GoetheError).details.topic)) : error
  }

  async #assertNoneTrimmed(): Promise<void> {
    const match = this.#types && { types: this.#types }
    for await (const topic of trimmedTopics(this.#log, ''))
      if (await mayFeedReadModel(this.#log, topic, match)) throw this.#error(topic)
  }

  #error(topic: string): GoetheError {
    return new GoetheError(
      'GOETHE_EVENT_NOT_FOUND',
      `Projector '${this.#processorId}' would lack the events that retention or a trim has removed from topic ` +
        `'${topic}'. If it does not need them, give it its own consumer with { hold: false }`,
      { details: { topic } },
    )
  }
}
