import { ArgumentError } from '@goethe/core'
import type {
  ConsistencyOptions,
  CursorApi,
  CursorOptions,
  CursorPosition,
  CursorReadOptions,
  EventReader,
  EventReference,
  Position,
  TopicSelector,
} from '@goethe/core'
import {
  type CheckedQuery,
  Reader,
  checkBoolean,
  checkConsistencyOptions,
  checkCursor,
  checkLimit,
  checkOptions,
  checkPosition,
  checkQuery,
  checkReference,
  checkSignal,
  isOverSeveral,
  topicsOfCursor,
  withJson,
} from '@goethe/core/contract'
import {
  consistencyToMessage,
  create,
  cursorPositionFromMessage,
  eventLogMethods,
  messages,
  type CursorName,
  commitCursorRequest,
  openCursorRequest,
  queryToMessage,
  seekCursorRequest,
  unknownToServer,
} from '@goethe/protocol'
import { callUnary } from './connection/calls.js'
import type { Connection } from './connection/connection.js'
import { asThrown, closedError } from './connection/failures.js'
import { ReadSource } from './read-source.js'

/** The named position of a consumer, on a server; see `CursorApi`. */
export class RemoteCursor implements CursorApi {
  readonly topic: string
  readonly consumer: string
  readonly #connection: Connection
  readonly #match: CheckedQuery | undefined
  readonly #hold: boolean | undefined
  /** The session under which this object owns the cursor. */
  #session: bigint | undefined
  /** The commit that takes over the cursor; later commits wait for its session. */
  #takingOver: Promise<unknown> | undefined

  /** @internal Use `Client.cursor`. */
  constructor(
    connection: Connection,
    topics: TopicSelector,
    consumer: string,
    options?: CursorOptions,
  ) {
    checkOptions(options, ['match', 'hold'])
    this.topic = checkCursor(topics, consumer, options?.hold).name
    this.consumer = consumer
    this.#connection = connection
    this.#match = checkQuery(options?.match)
    this.#hold = options?.hold
  }

  /**
   * Reads from after the committed position, or from the start if there is none. With `from`, it
   * first moves the cursor there. Each iteration takes over the cursor.
   */
  read(options: CursorReadOptions = {}): EventReader {
    checkOptions(options, ['from', 'limit', 'follow', 'signal'])
    const { from, signal } = options
    if (from !== undefined) checkPosition(from, !isOverSeveral(this.topic))
    checkSignal(signal)
    const follow = checkBoolean('follow', options.follow)
    const limit = checkLimit(options.limit)
    const open = async (): Promise<ReadSource> => {
      this.#assertOpen()
      const request = openCursorRequest(this.#name, from, this.#match)
      const opened = await callUnary(this.#connection, eventLogMethods.openCursor, request, signal)
      this.#session = opened.session
      return new ReadSource(this.#connection, {
        topics: topicsOfCursor(this.topic),
        match: this.#match,
        from: { after: opened.id },
        to: undefined,
        reverse: false,
        limit,
        follow,
        consistency: 'local',
        signal,
      })
    }
    return new Reader(open, { reverse: false, limit, match: this.#match, to: undefined })
  }

  async commit(event: EventReference, ...rest: unknown[]): Promise<void> {
    this.#assertOpen()
    if (rest[0] !== undefined) {
      checkOptions(rest[0], ['operations'])
      if ((rest[0] as { operations?: unknown }).operations !== undefined) {
        throw new ArgumentError(
          "'operations' work only with a log in this process, not with a server",
        )
      }
    }
    checkReference(event, this.topic)
    while (this.#takingOver !== undefined) await this.#takingOver.catch(() => undefined)
    const request = commitCursorRequest(this.#name, event, this.#session)
    const commit = callUnary(this.#connection, eventLogMethods.commitCursor, request)
    if (this.#session !== undefined) {
      await commit
      return
    }
    this.#takingOver = commit
    try {
      this.#session = (await commit).session
    } finally {
      this.#takingOver = undefined
    }
  }

  async seek(position: Exclude<Position, { cursor: string }>): Promise<void> {
    this.#assertOpen()
    const request = seekCursorRequest(this.#name, position)
    const { session } = await callUnary(this.#connection, eventLogMethods.seekCursor, request)
    this.#session = session
  }

  async lag(options?: ConsistencyOptions): Promise<number> {
    const { lag, matchingLag } = await this.#get(options, this.#match)
    if (this.#match === undefined) return Number(lag)
    if (matchingLag === undefined) throw asThrown(unknownToServer("the option 'match' of cursors"))
    return Number(matchingLag)
  }

  async position(options?: ConsistencyOptions): Promise<CursorPosition | undefined> {
    const { position } = await this.#get(options)
    return position && withJson(cursorPositionFromMessage(position))
  }

  async delete(): Promise<void> {
    this.#assertOpen()
    this.#session = undefined
    const { topic, consumer } = this
    const request = create(messages.DeleteCursorRequestSchema, { topic, consumer })
    await callUnary(this.#connection, eventLogMethods.deleteCursor, request)
  }

  get #name(): CursorName {
    return { topic: this.topic, consumer: this.consumer, hold: this.#hold }
  }

  /** With `match`, the server also counts the events that match. */
  async #get(
    options: ConsistencyOptions | undefined,
    match?: CheckedQuery,
  ): Promise<messages.GetCursorResponse> {
    this.#assertOpen()
    const consistency = consistencyToMessage(checkConsistencyOptions(options))
    const { topic, consumer } = this
    const request = create(messages.GetCursorRequestSchema, {
      topic,
      consumer,
      consistency,
      match: queryToMessage(match),
    })
    return callUnary(this.#connection, eventLogMethods.getCursor, request)
  }

  #assertOpen(): void {
    if (this.#connection.closed) throw closedError()
  }
}
