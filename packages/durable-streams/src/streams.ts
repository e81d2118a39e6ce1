/**
 * Loads the present state of a stream. A stream has two topics: one with its messages, and a *state topic*, whose last
 * event is the stream's record, with its content type, its expiry, and whether it is closed or deleted.
 */
import { type Consistency, GoetheError, type TopicDescription, isGoetheError } from '@goethe/core'
import { nanoseconds } from '@goethe/core/internal/basics'
import { literally } from '@goethe/core/internal/read'
import type { StreamLog } from './stream-log.js'
import { LastingGaps } from './lasting-gaps.js'
import { type StreamPosition, beginning, positionOfOffset } from './stream-position.js'
import { type StreamRecord, recordOf, recordOfTopic } from './stream-record.js'
import { StreamRefusal } from './stream-refusal.js'
import { stateTopicOf } from './stream-topics.js'

export interface Stream {
  readonly topic: string
  /**
   * A stream is 'kept' if it was deleted or has expired, but forks need its events. It is 'absent' if
   * it never existed, was deleted, or has expired.
   */
  readonly presence: 'present' | 'kept' | 'absent'
  readonly isExpired: boolean
  readonly record: StreamRecord
  /** The last event of the state topic. */
  readonly changed: StreamPosition
  /** The last event of the topic. */
  readonly last: StreamPosition
  /** No event of the topic had a lower id. Undefined if there is no such topic. */
  readonly createdId: bigint | undefined
  /** When the stream was last read or its record changed, in UNIX nanoseconds. */
  readonly touchedAt: bigint
  /** The later of `touchedAt` and the last append, in UNIX nanoseconds. */
  readonly usedAt: bigint
}

/** The consumer of a state topic whose cursor tells when the stream was last read. */
const reader = 'last-read'

/**
 * The time to live counts from the last recorded use. To save writes, a read is recorded only if that use is older than
 * the time to live divided by this.
 */
const ttlDivisor = 10n

/** How often a request decides again because the stream has changed meanwhile. */
const attemptsMax = 100

export class Streams {
  /** The whole log: callers must have checked the rights of a request. */
  readonly log: StreamLog
  /** Returns UNIX nanoseconds. */
  readonly now: () => bigint
  readonly gaps = new LastingGaps()
  /** Topics whose use is being recorded. */
  readonly #recording = new Set<string>()

  constructor(log: StreamLog, now: () => bigint) {
    this.log = log
    this.now = now
  }

  async load(topic: string): Promise<Stream> {
    // The state comes first. If it says that the stream is closed, the last event is the final one.
    const change = await this.log.seek(literally(stateTopicOf(topic)), 'end')
    const described = await this.#describe(topic)
    const last = described?.last ?? beginning
    const changed = change ?? beginning
    // A topic that only other APIs have used has no state, and counts as a stream of JSON.
    const stored = change === undefined ? recordOfTopic : recordOf(change)
    const common = { topic, changed, last, createdId: described && createdIdOf(described) }
    if (change === undefined || stored.deleted === 'removed') {
      // Other APIs may have appended after the stream was deleted.
      const record = { ...recordOfTopic, start: stored.start }
      const presence = last.id > startOf(record).id ? 'present' : 'absent'
      return {
        ...common,
        presence,
        record,
        isExpired: false,
        touchedAt: changed.id,
        usedAt: last.id,
      }
    }
    const touchedAt = await this.#touchedAt(topic, change.id, stored)
    const usedAt = touchedAt > last.id ? touchedAt : last.id
    const isExpired = isOver(stored, usedAt, this.now())
    const isDeleted = stored.deleted !== undefined || isExpired
    const presence = !isDeleted ? 'present' : (stored.forks ?? 0) > 0 ? 'kept' : 'absent'
    return { ...common, presence, record: stored, isExpired, touchedAt, usedAt }
  }

  /** Returns a stream that can be read. Refuses others as the protocol says. */
  async present(topic: string): Promise<Stream> {
    const stream = await this.load(topic)
    if (stream.presence === 'present') return stream
    if (stream.presence === 'kept') {
      throw new StreamRefusal(410, 'GOETHE_TOPIC_NOT_FOUND', `Stream '${topic}' was deleted`)
    }
    throw new StreamRefusal(404, 'GOETHE_TOPIC_NOT_FOUND', `There is no stream '${topic}'`)
  }

  /**
   * Returns a stream for a reader who has got its events up to a position, perhaps from another member of
   * a cluster. Refuses as `present` does.
   */
  async readable(
    topic: string,
    {
      from = beginning,
      consistency,
    }: { from?: StreamPosition | undefined; consistency: Consistency },
  ): Promise<Stream> {
    if (consistency === 'linearizable') await this.log.confirm()
    const stream = await this.decide(() => this.present(topic))
    if (from.id <= tailOf(stream).id) return stream
    await this.log.confirm()
    return this.present(topic)
  }

  /**
   * Runs `decide` on the state that this server has, which may be stale in a cluster. It catches up with all
   * acknowledged writes and runs `decide` again in three cases: after a conflict, before it passes on a refusal, and
   * before it returns a result that `isUnwritten`, because no write has checked that result at the leader.
   */
  async decide<Result>(
    decide: () => Promise<Result>,
    isUnwritten?: (result: Result) => boolean,
  ): Promise<Result> {
    let isConfirmed = false
    for (let attempt = 1; ; attempt++) {
      try {
        const result = await decide()
        if (isConfirmed || isUnwritten?.(result) !== true) return result
      } catch (error) {
        const isConflict = isGoetheError(error, 'GOETHE_CONFLICT')
        if (isConflict && attempt === attemptsMax) throw busyError(error)
        if (!isConflict && (isConfirmed || !(error instanceof StreamRefusal))) throw error
      }
      await this.log.confirm()
      isConfirmed = true
    }
  }

  /** Records that a stream is read, if that keeps it from expiring. Does not wait for it. */
  touch({ topic, record, usedAt }: Stream): void {
    const { ttlSeconds } = record
    if (ttlSeconds === undefined || this.#recording.has(topic)) return
    if (this.now() - usedAt < lifetimeOf(ttlSeconds) / ttlDivisor) return
    this.#recording.add(topic)
    void this.#recordRead(topic).finally(() => this.#recording.delete(topic))
  }

  async #recordRead(topic: string): Promise<void> {
    try {
      // The position means nothing. The seek sets the cursor's `updatedAt`, which `#touchedAt` reads.
      await this.log.cursor(stateTopicOf(topic), reader).seek('start')
    } catch {
      // The next read tries again.
    }
  }

  /** Returns the position of a topic's last event. */
  async lastOf(topic: string): Promise<StreamPosition> {
    return (await this.#describe(topic))?.last ?? beginning
  }

  async #describe(topic: string): Promise<TopicDescription | undefined> {
    try {
      return await this.log.describe(topic)
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return undefined
      throw error
    }
  }

  async #touchedAt(
    topic: string,
    changedAt: bigint,
    { ttlSeconds }: StreamRecord,
  ): Promise<bigint> {
    if (ttlSeconds === undefined) return changedAt
    const read = await this.log.cursor(stateTopicOf(topic), reader).position()
    const readAt = read === undefined ? 0n : nanoseconds(read.updatedAt)
    return readAt > changedAt ? readAt : changedAt
  }
}

function createdIdOf({ first, createdAt }: TopicDescription): bigint {
  return first?.sequence === 1 ? first.id : nanoseconds(createdAt)
}

/** Returns the position after which a stream's own events begin. */
export function startOf({ start }: StreamRecord): StreamPosition {
  return (start === undefined ? undefined : positionOfOffset(start)) ?? beginning
}

/** Returns the position of the last event of a stream, which may be inherited. */
export function tailOf({ record, last }: Stream): StreamPosition {
  const start = startOf(record)
  if (last.id > start.id) return last
  const through = record.inherited?.at(-1)?.through
  return (through === undefined ? undefined : positionOfOffset(through)) ?? start
}

/** Whether a stream that was last used at one time has expired at another. */
export function isOver(
  { expiresAt, ttlSeconds }: StreamRecord,
  usedAt: bigint,
  now: bigint,
): boolean {
  if (expiresAt !== undefined) return now >= nanoseconds(new Date(expiresAt))
  if (ttlSeconds === undefined) return false
  const lifetime = lifetimeOf(ttlSeconds)
  // A later read may not have been recorded, so the stream gets that much more time.
  return now >= usedAt + lifetime + lifetime / ttlDivisor
}

function lifetimeOf(ttlSeconds: number): bigint {
  return BigInt(ttlSeconds) * 1_000_000_000n
}

function busyError(cause: unknown): GoetheError {
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    'Other requests changed the stream during each attempt of this one; retry',
    { cause, details: { retryDelayMs: 1000 } },
  )
}
