/** The events that a version of a projection has not applied yet. */
import type { BasicLogApi, LogEvent, ReadOptions } from '@goethe/core'
import { isCopyWithin } from '@goethe/core/internal/format'
import { checkRead } from '@goethe/core/internal/read'
import type { Source } from './versions.js'

export class Backlog {
  readonly #log: BasicLogApi
  readonly #source: Source
  readonly #lastId: bigint

  /** `lastId` is that of the last applied event. */
  constructor(log: BasicLogApi, source: Source, lastId: bigint) {
    this.#log = log
    this.#source = source
    this.#lastId = lastId
  }

  async count(): Promise<number> {
    const { topics, match } = this.#source
    if (typeof topics === 'string' && topics !== '*' && match === undefined) {
      const next = await this.#log.seek(topics, { after: this.#lastId })
      if (next === undefined) return 0
      const { last } = await this.#log.describe(topics)
      return last.sequence - next.sequence + 1
    }
    let count = 0
    for await (const events of this.#read({})) count += events.length
    return count
  }

  async first(options: ReadOptions = {}): Promise<LogEvent | undefined> {
    for await (const [event] of this.#read(options)) return event
    return undefined
  }

  /** Over several topics, it leaves out dead letters of events among them. */
  async *#read(options: ReadOptions): AsyncGenerator<LogEvent[], void, undefined> {
    const { topics, match } = this.#source
    const { selector } = checkRead(topics, { match })
    const reader = this.#log.read(topics, {
      ...options,
      from: { after: this.#lastId },
      match,
      skipTrimmed: true,
    })
    for await (const events of reader.batches()) {
      const originals = events.filter((event) => !isCopyWithin(selector, event))
      if (originals.length > 0) yield originals
    }
  }
}
