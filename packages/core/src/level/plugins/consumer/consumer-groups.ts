/**
 * Keeps one `ConsumerGroup` for each consumer that has workers in this log, and passes redactions, removals and the
 * log's end on to them. A group's `name` is the name of its topics and that of its consumer, with a colon between them.
 *
 * To *inherit* means that a consumer continues from the cursors that its name had with other topics. That consumer is
 * the *heir*; see `position/inheritance.ts`.
 */
import type { LimitDescription, RunningEvent } from '../../../contract/api/consumer-api.js'
import { matchesEvent } from '../../../contract/arguments/event-match.js'
import type { CursorTopics } from '../../../contract/arguments/cursor-topics.js'
import { dateOf } from '../../../contract/clock.js'
import type { LiveWork } from './backlog/waiting-count.js'
import { AttemptErrors } from './waiting/attempt-errors.js'
import type { GroupContext } from './group-context.js'
import { ConsumerGroup } from './consumer-group.js'
import { consumerClosedError } from '../../../contract/consumer/consumer-shell.js'
import { cursorPreview } from './position/cursor-preview.js'
import type { GoetheError } from '../../../contract/errors.js'
import type { InstanceOptions } from '../../../contract/consumer/consumer-options.js'
import type { WatchedConsumer } from './idle-watcher.js'
import type { Heir, RunningWorkers } from './position/inheritance.js'
import { InheritanceLock } from './position/inheritance-lock.js'
import { RunningHandlers, waitForHandlers } from '../../../contract/consumer/running-handlers.js'
import type { LogEvent } from '../../../contract/api/log-event.js'
import type { CheckedPosition } from '../../../contract/arguments/position.js'
import { unknownConsumerError } from '../../../contract/consumer/pause.js'
import { type CursorRecord, newCursorRecord } from '../../../contract/format/cursor-record.js'
import { hasNoPosition } from '../../cursor/same-name-cursors.js'
import type { Redactor } from '../../../contract/format/redaction-mark.js'

export interface GroupsContext extends Omit<
  GroupContext,
  'onFull' | 'onNarrowed' | 'onDelayed' | 'onDeadLetter' | 'onEnd' | 'inherit' | 'isInheriting'
> {
  inherit(workers: RunningWorkers, heir: Heir): Promise<void>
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
export class ConsumerGroups implements RunningWorkers {
  readonly handlers = new RunningHandlers()
  readonly errors = new AttemptErrors()
  readonly inheritanceLock = new InheritanceLock()
  readonly #context: GroupsContext
  readonly #groups = new Map<string, ConsumerGroup>()
  /** The last writes of groups that have ended. */
  readonly #endings = new Map<string, Promise<unknown>>()
  /** Groups that only look at the cursor of a consumer without instances, with the name of that consumer. */
  readonly #previews = new Map<ConsumerGroup, string>()
  /**
   * The last inheritance of each consumer. A preview that a real group has replaced may still be moving dead letters.
   */
  readonly #inheritances = new Map<string, Promise<void>>()
  /** Wake the groups that wait for the workers of others to stop. */
  readonly #endWaits: (() => void)[] = []
  #closed: GoetheError | undefined

  constructor(context: GroupsContext) {
    this.#context = context
  }

  /** Returns the group of a consumer; creates one if there is none or the last one has ended. */
  group(topics: CursorTopics, consumer: string, from: CheckedPosition): ConsumerGroup {
    if (this.#closed !== undefined) throw this.#closed
    const { name: topic } = topics
    const name = `${topic}:${consumer}`
    const existing = this.#groups.get(name)
    if (existing !== undefined && existing.failure === undefined) return existing
    const context: GroupContext = {
      ...this.#context,
      inherit: (heir) => this.#inherit(group, heir),
      isInheriting: () => this.inheritanceLock.isRunning(consumer),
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
          this.#noteEnd()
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
    const existing = this.#groups.get(name)
    if (existing !== undefined) return { group: existing, release: async () => undefined }
    const context: GroupContext = {
      ...this.#context,
      // The group also reads for the queries in the stored cursor.
      ignores: (event) => !matchesEvent(options.match, event),
      onFull: () => undefined,
      onNarrowed: () => undefined,
      onDeadLetter: () => undefined,
      onDelayed: () => undefined,
      // Only a program that names a start relies on it from now on; see `cursorPreview`.
      inherit: async (heir) => {
        // `asks` is the option `inheritProgress`. `claim` goes on with the consumer's own cursor, without inheriting.
        if (heir.asks || from.type !== 'start') await this.#inherit(group, heir)
        else heir.claim()
      },
      isInheriting: () => this.inheritanceLock.isRunning(consumer),
      onEnd: () => {
        this.#previews.delete(group)
        this.#noteEnd()
      },
    }
    const previewing = { ...context, ...cursorPreview(context, options.match === undefined) }
    const group = new ConsumerGroup(previewing, topics, consumer, from)
    this.#previews.set(group, name)
    group.join({ ...options, limit: undefined, limitEach: undefined })
    return { group, release: () => group.makeWay(consumerClosedError()) }
  }

  /** `name` is that of the consumer with its topics. */
  instancesOf(name: string): number {
    return this.#groups.get(name)?.instanceCount ?? 0
  }

  /** Throws ArgumentError unless there is such a consumer. `record` is that of its cursor. */
  assertExists(topics: string, consumer: string, record: CursorRecord = newCursorRecord): void {
    // A worker that has just started may not have stored its position yet.
    const exists =
      !hasNoPosition(record) ||
      record.paused ||
      record.hold ||
      this.instancesOf(`${topics}:${consumer}`) > 0
    // A record with a `report` stands for a projection.
    if (!exists || record.report !== undefined) throw unknownConsumerError(topics, consumer)
  }

  /** The events that its workers are handling, the oldest start first. */
  runningOf(name: string, countMax: number): RunningEvent[] {
    const { clock, elapsedMs } = this.#context
    const zeroMs = dateOf(clock.now()).getTime() - elapsedMs()
    return (this.#groups.get(name)?.running ?? [])
      .sort((one, other) => one.begunMs - other.begunMs || Number(one.event.id - other.event.id))
      .slice(0, countMax)
      .map(({ event: { topic, id, sequence }, attempt, begunMs }) => {
        const startedAt = new Date(Math.ceil(zeroMs + begunMs))
        return { topic, id, sequence, attempt, startedAt }
      })
  }

  /** What a list of cursors shows of its workers. */
  activityOf(name: string): { running?: number; limit?: LimitDescription } {
    const group = this.#groups.get(name)
    const [running, limit] = [group?.running.length ?? 0, group?.limits.describe()]
    return { ...(running > 0 && { running }), ...(limit && { limit }) }
  }

  /** What a count of waiting events needs of its workers. */
  liveWorkOf(name: string): LiveWork | undefined {
    const group = this.#groups.get(name)
    return group && { running: group.running.map(({ event }) => event), query: group.query }
  }

  /** How its workers define the `limitEach` that holds. */
  limitsEachOf(name: string): ConsumerGroup['limitsEach'] {
    return this.#groups.get(name)?.limitsEach ?? []
  }

  areActive(topics: string, consumer: string): boolean {
    const name = `${topics}:${consumer}`
    return this.#groups.get(name)?.hasCursor === true || this.#endings.has(name)
  }

  nextEnd(): Promise<void> {
    return new Promise((resolve) => this.#endWaits.push(resolve))
  }

  /** True if the consumer has workers, and none of its queries matches the event. */
  rejects(topics: string, consumer: string, event: LogEvent): boolean {
    return this.#groups.get(`${topics}:${consumer}`)?.rejects(event) === true
  }

  /** True if the consumer has no workers, while workers with its name and other topics read this topic. */
  isReplaced(topics: string, consumer: string, topic: string): boolean {
    if (this.#groups.has(`${topics}:${consumer}`)) return false
    return [...this.#groups.values()].some(
      (group) => group.consumer === consumer && group.hasCursor && group.reads(topic),
    )
  }

  /** Redacts the events that consumers have in memory: all consumers, or those that read one of these topics. */
  redact(redact: Redactor, topics?: readonly string[]): void {
    this.errors.clear()
    for (const group of this.#groups.values()) {
      if (topics?.some((topic) => group.reads(topic)) ?? true) group.redact(redact)
    }
  }

  /** Takes redacted events out of the orders of their lost tags. `keptTags` has the other tags by the ids of the events. */
  untag(redact: Redactor, keptTags: ReadonlyMap<bigint, readonly string[]>): void {
    for (const group of this.#groups.values()) group.untag(redact, keptTags)
  }

  /** Tells the groups that the events of a topic up to this id are gone, so that they drop the jobs of these. */
  noteRemoval(topic: string, throughId: bigint): void {
    for (const groups of [this.#groups.values(), this.#previews.keys()]) {
      for (const group of groups) group.removed.noteRemoval(topic, throughId)
    }
  }

  /** Deletes the stored starts that count for the rates of `limitEach`, for the values that these tags are. */
  eraseStarts(tags: Iterable<string>): Promise<void> {
    return this.#context.limits.values.erase(tags)
  }

  /** Does the same for all values of these consumers, each of which is named with its topics. */
  eraseStartsOf(names: readonly string[]): Promise<void> {
    return this.#context.limits.values.eraseOf(names)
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
    // The limits go first, because they store the slots that the groups are about to free.
    await Promise.all([this.#context.limits.close(), ...groups.map((group) => group.end(reason))])
  }

  /** Rejects if the group has ended meanwhile, because it must not store a position then. */
  async #inherit(group: ConsumerGroup, heir: Omit<Heir, 'isOver'>): Promise<void> {
    const isOver = (): boolean => group.failure !== undefined
    const name = `${heir.topics.name}:${heir.consumer}`
    const inherit = (): Promise<void> => this.#context.inherit(this, { isOver, ...heir })
    const inheritance = this.#inheritances.get(name)?.then(inherit, inherit) ?? inherit()
    this.#inheritances.set(name, inheritance)
    try {
      await inheritance
    } finally {
      if (this.#inheritances.get(name) === inheritance) this.#inheritances.delete(name)
    }
    if (isOver()) throw group.failure as Error
  }

  #noteEnd(): void {
    for (const wake of this.#endWaits.splice(0)) wake()
  }
}
