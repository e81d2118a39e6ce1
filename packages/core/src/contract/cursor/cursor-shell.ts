import { type AbortSignalLike, onAbort } from '../api/abort-signal.js'
import type {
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
  EventReader,
  Position,
  PositionInput,
  ReadTopics,
} from '../api/read-api.js'
import { checkBoolean, checkOptions, checkSignal } from '../arguments/arguments.js'
import { checkConsistencyOptions } from '../arguments/consistency.js'
import { type CheckedQuery, checkQuery } from '../arguments/event-query.js'
import type { CheckedTopics } from '../arguments/position.js'
import { ArgumentError } from '../errors.js'
import { checkLimit } from '../read/read-options.js'
import { type OwnCursorOptions, checkCursor, checkReference } from './cursor-options.js'
import type { DeclaredHolds } from './declared-holds.js'
import { type CursorOwner, CursorPositions } from './cursor-positions.js'

/** The checked arguments of `cursor()`. */
export interface CheckedCursor {
  /** The name of its topics, as the log stores it. */
  readonly topic: string
  readonly selector: CheckedTopics
  readonly consumer: string
  readonly match: CheckedQuery | undefined
  readonly hold: boolean | undefined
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
}

/** Carries the calls of one cursor to its log. All arguments are checked. */
export interface CursorTransport extends CursorWrites {
  /** False if a request can overtake an earlier one. Each commit then waits for the one before. */
  readonly keepsOrder: boolean
  /** Throws GOETHE_CLOSED once the transport is closed. */
  assertOpen?(): void
  /** Delays the appends of this process until the call has ended. */
  beforeAppends?<Result>(call: Promise<Result>): Promise<Result>
  /** The last point of the latest read, if its server sends points. */
  point?(): string | undefined
  /** Each iteration calls `begin`, and reads the events after the one that it returns. */
  read(
    begin: () => Promise<EventReference>,
    options: { limit: number; follow: boolean; signal: AbortSignalLike | undefined },
  ): EventReader
  lag(consistency: Consistency): Promise<number>
  position(consistency: Consistency): Promise<CursorPosition | undefined>
}

/**
 * A cursor of a log in another process; see `CursorApi`. It checks arguments, keeps the session and
 * orders commits. A transport does the rest.
 */
export class CursorShell implements CursorApi {
  readonly topic: string
  readonly consumer: string
  readonly #transport: CursorTransport
  readonly #holds: DeclaredHolds | undefined
  readonly #positions: CursorPositions
  #session: number | undefined
  /**
   * Resolves when the next commit can be sent; undefined if it can be sent now. The other changes wait for it too, so that
   * they go out in the order of their calls.
   */
  #turn: Promise<void> | undefined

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
    this.#transport = transportOf({ topic, selector, consumer, match: checkQuery(match), hold })
    this.#positions = new CursorPositions(this, options ?? {}, owner)
    this.#holds = holds
    if (hold) holds?.addCursor(this)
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
    // A program that starts to read from the end, and then appends, must get its own event.
    const isFromEnd = (target ?? this.#positions.from) === 'end'
    return (isFromEnd && this.#transport.beforeAppends?.(begun)) || begun
  }

  async #takeOver(from: Position | undefined, signal?: AbortSignalLike): Promise<EventReference> {
    this.#holds?.leaveTo(this)
    if (this.#turn && !signal?.aborted) {
      // The transport reports the abort.
      await new Promise<void>((resolve) => {
        const stopListening = signal && onAbort(signal, resolve)
        void this.#turn!.then(resolve).then(stopListening)
      })
    }
    const { session, ...event } = await this.#transport.begin(from, signal)
    this.#session = session
    return event
  }

  read(options: CursorReadOptions = {}): EventReader {
    checkOptions(options, ['from', 'limit', 'follow', 'signal'])
    const { signal } = options
    const from = options.from === undefined ? undefined : this.#positions.check(options.from)
    checkSignal(signal)
    const follow = checkBoolean('follow', options.follow)
    const limit = checkLimit(options.limit)
    if (limit !== 0 && this.#positions.from === undefined) this.#holds?.leaveTo(this)
    return this.#transport.read(() => this.begin(from, signal), { limit, follow, signal })
  }

  async commit(event: EventReference, options?: unknown): Promise<void> {
    this.#holds?.leaveTo(this)
    this.#transport.assertOpen?.()
    checkOptions(options, ['operations'])
    if ((options as { operations?: unknown } | undefined)?.operations !== undefined) {
      throw new ArgumentError(
        "'operations' requires direct access to an abstract-level store; on this log, use a projection instead",
      )
    }
    const copy = checkReference(event, this.topic)
    // A log need not look up an event that it has returned itself.
    const reference = event instanceof LogEvent ? event : copy
    // Another read may have begun when the turn comes.
    const point = this.#transport.point?.()
    const before = this.#turn
    const endTurn = this.#takeTurn()
    try {
      if (before !== undefined) await before
      const ownSession = this.#session
      const commit = this.#transport.commit(reference, ownSession, point)
      // Later commits always wait for one that takes over the cursor: they need its session.
      if (ownSession !== undefined && this.#transport.keepsOrder) endTurn()
      const session = await commit
      if (ownSession === undefined) this.#session = session
    } finally {
      endTurn()
    }
  }

  async seek(position: CursorStart): Promise<void> {
    this.#holds?.leaveTo(this)
    this.#transport.assertOpen?.()
    const target = this.#positions.check(position) as Exclude<Position, { cursor: string }>
    if (this.#turn) await this.#turn
    this.#session = await this.#transport.seek(target)
    await this.#positions.noteMove(target)
  }

  async lag(options?: ConsistencyOptions): Promise<number> {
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
    if (this.#turn) await this.#turn
    this.#session = undefined
    const remove = (): Promise<void> => this.#transport.delete()
    // A hold that is on its way would create the cursor again.
    await (this.#holds?.after(remove) ?? remove())
  }

  /** Makes later commits wait until the returned function is called. */
  #takeTurn(): () => void {
    let end: () => void
    const turn = new Promise<void>((resolve) => {
      end = resolve
    })
    this.#turn = turn
    return () => {
      if (this.#turn === turn) this.#turn = undefined
      end()
    }
  }
}
