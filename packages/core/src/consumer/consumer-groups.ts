import { matchesEvent } from '../arguments/event-match.js'
import type { CursorTopics } from '../arguments/cursor-topics.js'
import { elapsedMsOf } from '../clock.js'
import { AttemptErrors } from './attempt-errors.js'
import type { GroupContext } from './group-context.js'
import { ConsumerGroup } from './consumer-group.js'
import { consumerClosedError } from './consumer-shell.js'
import { cursorPreview } from './cursor-preview.js'
import type { GoetheError } from '../errors.js'
import type { InstanceOptions } from './group-instance.js'
import type { WatchedConsumer } from './idle-watcher.js'
import { RunningHandlers, waitForHandlers } from './running-handlers.js'
import type { LogEvent } from '../api/log-event.js'
import type { CheckedPosition } from '../arguments/position.js'
import type { Redactor } from '../format/redaction-mark.js'

interface GroupsContext extends Omit<
  GroupContext,
  'elapsedMs' | 'onFull' | 'onNarrowed' | 'onDelayed' | 'onDeadLetter' | 'onEnd'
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
  readonly handlers = new RunningHandlers()
  readonly errors = new AttemptErrors()
  readonly #context: GroupsContext
  readonly #elapsedMs: () => number
  readonly #groups = new Map<string, ConsumerGroup>()
  /** The last writes of groups that have ended. */
  readonly #endings = new Map<string, Promise<unknown>>()
  /** Groups that only look at the cursor of a consumer without instances, with the name of that consumer. */
  readonly #previews = new Map<ConsumerGroup, string>()
  #closed: GoetheError | undefined

  constructor(context: GroupsContext) {
    this.#context = context
    this.#elapsedMs = elapsedMsOf(context.clock)
  }

  /** Returns the group of a consumer; creates one if there is none or the last one has ended. */
  group(topics: CursorTopics, consumer: string, from: CheckedPosition): ConsumerGroup {
    if (this.#closed !== undefined) throw this.#closed
    const { name: topic } = topics
    const name = `${topic}:${consumer}`
    const known = this.#groups.get(name)
    if (known !== undefined && known.failure === undefined) return known
    const context: GroupContext = {
      ...this.#context,
      elapsedMs: this.#elapsedMs,
      onFull: (inFlight, retries) => {
        this.#context.onFull({ topic, consumer, held: inFlight, retries })
      },
      onNarrowed: (after) => {
        this.#context.onNarrowed({ topic, consumer, after })
      },
      onDeadLetter: (event, deadLetter, attempts, error) => {
        this.#context.onDeadLetter({ event, consumer, deadLetter, attempts, error })
      },
      onDelayed: (id, attempt, error) => this.errors.note(name, id, attempt, error),
      onEnd: (stored) => {
        if (this.#groups.get(name) === group) this.#groups.delete(name)
        const ending = Promise.allSettled([this.#endings.get(name), stored]).then(() => {
          if (this.#endings.get(name) === ending) this.#endings.delete(name)
        })
        this.#endings.set(name, ending)
      },
    }
    const group = new ConsumerGroup(context, topics, consumer, from)
    this.#groups.set(name, group)
    for (const [preview, previewed] of this.#previews) {
      if (previewed === name) void preview.makeWay(consumerClosedError())
    }
    return group
  }

  /** Returns the group of a consumer without joining it. If there is none, returns one that stores nothing. */
  async watch(
    topics: CursorTopics,
    consumer: string,
    from: CheckedPosition,
    options: InstanceOptions,
  ): Promise<WatchedConsumer> {
    const name = `${topics.name}:${consumer}`
    while (this.#endings.has(name) && !this.#groups.has(name)) await this.#endings.get(name)
    if (this.#closed !== undefined) throw this.#closed
    const known = this.#groups.get(name)
    if (known !== undefined) return { group: known, release: async () => undefined }
    const context: GroupContext = {
      ...this.#context,
      elapsedMs: this.#elapsedMs,
      // The group also reads for the queries in the stored cursor.
      ignores: (event) => !matchesEvent(options.match, event),
      onFull: () => undefined,
      onNarrowed: () => undefined,
      onDeadLetter: () => undefined,
      onDelayed: () => undefined,
      onEnd: () => void this.#previews.delete(group),
    }
    const previewing = { ...context, ...cursorPreview(context, options.match === undefined) }
    const group = new ConsumerGroup(previewing, topics, consumer, from)
    this.#previews.set(group, name)
    group.join(options)
    return { group, release: () => group.makeWay(consumerClosedError()) }
  }

  /** `name` is that of the consumer with its topics. */
  instancesOf(name: string): number {
    return this.#groups.get(name)?.instanceCount ?? 0
  }

  /** Redacts the events that consumers have in memory: all consumers, or those that read one of these topics. */
  redact(redact: Redactor, topics?: readonly string[]): void {
    this.errors.clear()
    for (const group of this.#groups.values()) {
      if (topics?.some((topic) => group.reads(topic)) ?? true) group.redact(redact)
    }
  }

  /** Like `close`, and waits a while for the handlers of this process. */
  async handOver(reason: GoetheError): Promise<void> {
    await this.close(reason)
    await waitForHandlers(this.handlers, this.#context.clock)
  }

  /** Ends all groups with this error, and stores their pending acknowledgements. */
  async close(reason: GoetheError): Promise<void> {
    this.#closed = reason
    const groups = [...this.#groups.values(), ...this.#previews.keys()]
    await Promise.all(groups.map((group) => group.end(reason)))
  }
}
