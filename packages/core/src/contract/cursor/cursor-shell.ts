import { type AbortSignalLike, unlessAborted } from '../api/abort-signal.js'
import type {
  CommittedEvent,
  CursorApi,
  CursorPosition,
  CursorReadOptions,
  EventReference,
} from '../api/cursor-api.js'
import { LogEvent } from '../api/log-event.js'
import type {
  Consistency,
  ConsistencyOptions,
  CursorStart,
  DisposableReader,
  EventReader,
  Position,
  PositionInput,
  ReadTopics,
} from '../api/read-api.js'
import { checkBoolean, checkOptions } from '../arguments/arguments.js'
import { checkConsistencyOptions } from '../arguments/consistency.js'
import { type CheckedQuery, checkQuery } from '../arguments/event-query.js'
import type { CheckedTopics } from '../arguments/position.js'
import { ArgumentError, abortedError } from '../errors.js'
import { type OwnCursorOptions, checkCursor, checkReference } from './cursor-options.js'
import type { DeclaredHolds } from './declared-holds.js'
import type { WantedHold } from './hold-option.js'
import type { CursorOwner } from './cursor-owner.js'
import { CursorPositions } from './cursor-positions.js'
import { type CursorReadBounds, readCursor } from './cursor-reads.js'
import { ReadFence } from './read-fence.js'
import { starCheckOf } from '../read/star-topics.js'
import { isDate } from '../support/kinds.js'

/** The checked arguments of `cursor()`. */
export interface CheckedCursor {
  /** The name of its topics, as the log stores it. */
  readonly topic: string
  readonly selector: CheckedTopics
  readonly consumer: string
  readonly match: CheckedQuery | undefined
  readonly hold: WantedHold
  readonly skipTrimmed: boolean
}

/** The calls that change a stored cursor. `commit` and `seek` resolve with the session. */
export interface CursorWrites {
  begin(
    from: Position | undefined,
    signal?: AbortSignalLike,
  ): Promise<EventReference & { session: number }>
  /** Without a session, the commit takes over the cursor. */
  commit(event: EventReference, session: number | undefined, point?: string): Promise<number>
  seek(position: Exclude<Position, { cursor: string }>): Promise<number>
  delete(): Promise<void>
  /** Moves the cursor, unless somebody has used it. Default: `begin`. */
  saveStart?(from: Position): Promise<void>
}

/** Carries the calls of one cursor to its log. All arguments are checked. */
export interface CursorTransport extends CursorWrites {
  /** False if a request can overtake an earlier one. Each commit then waits for the one before. */
  readonly keepsOrder: boolean
  /** Throws GOETHE_CLOSED once the transport is closed. */
  assertOpen?(): void
  /** Delays the appends of this process until the call has ended. */
  beforeAppends?<Result>(call: Promise<Result>): Promise<Result>
  /** The last point in the log's history that the latest read has reported, if its server sends points. */
  point?(): string | undefined
  /** Each iteration calls `begin`, and reads the events after the one that it returns. */
  read(begin: () => Promise<EventReference>, options: CursorReadBounds): EventReader
  lag(consistency: Consistency): Promise<number>
  position(consistency: Consistency): Promise<CursorPosition | undefined>
  /** Whether the cursor has no position, although its name has one in other topics that overlap with its own. */
  startsAnew?(): Promise<boolean>
  /** The id of the last event that a trim has removed before the cursor had handled it, or 0n. */
  missedTo(): Promise<bigint>
}

/**
 * A cursor of a log in another process, such as a server or PostgreSQL; see `CursorApi`. It checks arguments, keeps the
 * session and orders commits. A transport does the rest.
 *
 * A *session* is a fencing token: the log hands out a new one to whoever takes over the cursor, and refuses commits
 * with an earlier one.
 */
export class CursorShell implements CursorApi {
  readonly topic: string
  readonly consumer: string
  readonly #transport: CursorTransport
  /** Stores the option `hold` in the background, unless a write of this cursor carries it first (`leaveTo`). */
  readonly #holds: DeclaredHolds | undefined
  /** Checks the targets of moves, and applies the option `from`, which counts only for a cursor without a position. */
  readonly #positions: CursorPositions
  /** The log that has made this cursor. Undefined for a cursor that only forwards calls. */
  readonly #owner: CursorOwner | undefined
  /** Keeps a late commit from an earlier read of this object from undoing a seek. The session cannot do that. */
  readonly #fence: ReadFence = new ReadFence(this, (from) => this.#positions.readTwo(from))
  readonly #hasQuery: boolean
  readonly #skipTrimmed: boolean
  #session: number | undefined
  /**
   * Resolves when the next change can be sent; undefined if it can be sent now. So changes go out in the order of their
   * calls, and the object ends up with the session of the last one.
   */
  #lock: Promise<void> | undefined

  /** The caller refuses unknown options, because only servers accept `session`. */
  constructor(
    topics: ReadTopics,
    consumer: string,
    options: OwnCursorOptions | undefined,
    transportOf: (cursor: CheckedCursor) => CursorTransport,
    holds?: DeclaredHolds,
    owner?: CursorOwner,
  ) {
    const { match, hold, session } = options ?? {}
    const { name: topic, selector } = checkCursor(topics, consumer, hold)
    this.topic = topic
    this.consumer = consumer
    this.#session = session
    const query = checkQuery(match)
    this.#hasQuery = query !== undefined
    this.#owner = owner
    const skipTrimmed = checkBoolean('skipTrimmed', options?.skipTrimmed)
    this.#skipTrimmed = skipTrimmed
    this.#transport = transportOf({ topic, selector, consumer, match: query, hold, skipTrimmed })
    const starCheck = owner && starCheckOf(owner.log, topics)
    this.#positions = new CursorPositions(this, options ?? {}, owner, starCheck)
    this.#holds = holds
    if (hold === true) holds?.addCursor(this, starCheck)
  }

  /** The session in which this object owns the cursor; undefined until it takes the cursor over. */
  get session(): number | undefined {
    return this.#session
  }

  /** Takes over the cursor, and resolves with the event after which reading continues. */
  async begin(from?: PositionInput, signal?: AbortSignalLike): Promise<EventReference> {
    this.#transport.assertOpen?.()
    const target = from === undefined ? undefined : this.#positions.check(from)
    const begun = this.#positions.begin(target, (position) => this.#takeOver(position, signal))
    // A program that starts to read from the end or from a time, and then appends, must get its own event.
    const start = target ?? this.#positions.from
    const isFromEnd = start === 'end' || isDate(start)
    return (isFromEnd && this.#transport.beforeAppends?.(begun)) || begun
  }

  async #takeOver(from: Position | undefined, signal?: AbortSignalLike): Promise<EventReference> {
    this.#holds?.leaveTo(this)
    if (signal?.aborted) throw abortedError(signal)
    const begun = this.#withLock(async () => {
      const { session, ...event } = await this.#transport.begin(from, signal)
      this.#session = session
      return event
    })
    return signal === undefined ? begun : unlessAborted(begun, signal)
  }

  read(options: CursorReadOptions = {}): DisposableReader {
    const reader = readCursor(
      {
        cursor: this,
        owner: this.#owner,
        positions: this.#positions,
        fence: this.#fence,
        hasQuery: this.#hasQuery,
        skipTrimmed: this.#skipTrimmed,
        assertOpen: () => this.#transport.assertOpen?.(),
        begin: (from, signal) => this.begin(from, signal),
        open: (begin, bounds) => this.#transport.read(begin, bounds),
      },
      options,
    )
    if (options.limit !== 0 && this.#positions.from === undefined) this.#holds?.leaveTo(this)
    return reader
  }

  /** Moves the cursor to its first position, unless somebody has used it. */
  async saveStart(from: Position): Promise<void> {
    const start = this.#positions.check(from)
    await (this.#transport.saveStart?.(start) ?? this.#transport.begin(start))
  }

  /** Whether the cursor has no position, although its name has one in other topics that overlap with its own. */
  async startsAnew(): Promise<boolean> {
    return (await this.#transport.startsAnew?.()) === true
  }

  /** The id of the last event that a trim has removed before the cursor had handled it, or 0n. */
  missedTo(): Promise<bigint> {
    return this.#transport.missedTo()
  }

  async commit(event: CommittedEvent, options?: unknown): Promise<void> {
    this.#holds?.leaveTo(this)
    this.#transport.assertOpen?.()
    checkOptions(options, ['operations'])
    if ((options as { operations?: unknown } | undefined)?.operations !== undefined) {
      throw new ArgumentError(
        "'operations' requires direct access to an abstract-level store; on this log, use a projection instead",
      )
    }
    const copy = checkReference(event, this.topic)
    this.#fence.checkCommit(copy, event)
    // A log need not look up an event that it has returned itself.
    const reference = event instanceof LogEvent ? event : copy
    // Another read may begin while this commit waits for the lock.
    const point = this.#transport.point?.()
    const before = this.#lock
    const unlock = this.#takeLock()
    try {
      if (before !== undefined) await before
      const ownSession = this.#session
      const commit = this.#transport.commit(reference, ownSession, point)
      // Later commits always wait for one that takes over the cursor: they need its session.
      if (ownSession !== undefined && this.#transport.keepsOrder) unlock()
      const session = await commit
      if (ownSession === undefined) this.#session = session
    } finally {
      unlock()
    }
  }

  async seek(position: CursorStart): Promise<void> {
    this.#holds?.leaveTo(this)
    this.#transport.assertOpen?.()
    const target = this.#positions.check(position) as Exclude<Position, { cursor: string }>
    const checking = this.#positions.checkTopic()
    if (checking) await checking
    // Only `begin` carries the query, by which the log counts and holds events. And only its response tells whether the
    // cursor has reached a sequence, and where a time is.
    const move: Promise<EventReference | undefined> =
      this.#hasQuery || typeof target === 'number' || isDate(target)
        ? this.#takeOver(target)
        : this.#withLock(async () => void (this.#session = await this.#transport.seek(target)))
    const [reached] = await Promise.all([move, this.#fence.noteMove(target, move)])
    await this.#positions.noteMove(target, reached)
  }

  async lag(options?: ConsistencyOptions): Promise<number> {
    const checking = this.#positions.checkTopic()
    if (checking) await checking
    this.#transport.assertOpen?.()
    const consistency = checkConsistencyOptions(options)
    if (this.#positions.from === undefined) return this.#transport.lag(consistency)
    return (await this.#positions.lagIfNew(consistency)) ?? this.#transport.lag(consistency)
  }

  async position(options?: ConsistencyOptions): Promise<CursorPosition | undefined> {
    this.#transport.assertOpen?.()
    return this.#transport.position(checkConsistencyOptions(options))
  }

  async delete(): Promise<void> {
    this.#holds?.leaveTo(this)
    this.#transport.assertOpen?.()
    const remove = (): Promise<void> => this.#transport.delete()
    const deletion = this.#withLock(() => {
      this.#session = undefined
      // A hold that is on its way would create the cursor again.
      return this.#holds?.after(remove) ?? remove()
    })
    void this.#fence.noteMove('start', deletion)
    await deletion
  }

  async #withLock<Result>(change: () => Promise<Result>): Promise<Result> {
    const before = this.#lock
    const unlock = this.#takeLock()
    try {
      if (before !== undefined) await before
      return await change()
    } finally {
      unlock()
    }
  }

  /** Makes later changes wait until the returned function is called. */
  #takeLock(): () => void {
    const { promise: lock, resolve: end } = Promise.withResolvers<void>()
    this.#lock = lock
    return () => {
      if (this.#lock === lock) this.#lock = undefined
      end()
    }
  }
}
