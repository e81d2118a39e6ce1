import type { CursorTopics } from '../arguments/cursor-topics.js'
import { elapsedMsOf } from '../clock.js'
import { ConsumerGroup, type GroupContext } from './consumer-group.js'
import type { GoetheError } from '../errors.js'
import type { LogEvent } from '../api/log-event.js'
import type { CheckedPosition } from '../arguments/position.js'
import type { Redactor } from '../format/redaction-mark.js'

interface GroupsContext extends Omit<
  GroupContext,
  'elapsedMs' | 'onFull' | 'onNarrowed' | 'onDeadLetter' | 'onEnd'
> {
  onFull(full: { topic: string; consumer: string; held: number; retries: number }): void
  onNarrowed(narrowed: { topic: string; consumer: string; after: bigint }): void
  onDeadLetter(dead: {
    event: LogEvent
    consumer: string
    deadLetter: string
    attempts: number
    error: string | undefined
  }): void
}

/** The consumers of a log that have instances in this process. */
export class ConsumerGroups {
  readonly #context: GroupsContext
  readonly #elapsedMs: () => number
  readonly #groups = new Map<string, ConsumerGroup>()

  constructor(context: GroupsContext) {
    this.#context = context
    this.#elapsedMs = elapsedMsOf(context.clock)
  }

  /** Returns the group of a consumer; creates one if there is none or the last one has ended. */
  group(topics: CursorTopics, consumer: string, from: CheckedPosition): ConsumerGroup {
    const { name: topic } = topics
    const name = `${topic}:${consumer}`
    const known = this.#groups.get(name)
    if (known !== undefined && known.failure === undefined) return known
    const context: GroupContext = {
      ...this.#context,
      elapsedMs: this.#elapsedMs,
      onFull: (held, retries) => {
        this.#context.onFull({ topic, consumer, held, retries })
      },
      onNarrowed: (after) => {
        this.#context.onNarrowed({ topic, consumer, after })
      },
      onDeadLetter: (event, deadLetter, attempts, error) => {
        this.#context.onDeadLetter({ event, consumer, deadLetter, attempts, error })
      },
      onEnd: (group) => {
        if (this.#groups.get(name) === group) this.#groups.delete(name)
      },
    }
    const group = new ConsumerGroup(context, topics, consumer, from)
    this.#groups.set(name, group)
    return group
  }

  /** Redacts the events that consumers have in memory: all consumers, or those that read one of these topics. */
  redact(redact: Redactor, topics?: readonly string[]): void {
    for (const group of this.#groups.values()) {
      if (topics?.some((topic) => group.reads(topic)) ?? true) group.redact(redact)
    }
  }

  /** Ends all groups with this error, and stores their pending acknowledgements. */
  async close(reason: GoetheError): Promise<void> {
    await Promise.all([...this.#groups.values()].map((group) => group.end(reason)))
  }
}
