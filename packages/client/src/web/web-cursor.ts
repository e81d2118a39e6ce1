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
  type CheckedPosition,
  type CheckedQuery,
  type CheckedSelector,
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
  withJson,
} from '@goethe/core/contract'
import { matchText, positionText } from './query.js'
import { EventPages } from './read/event-pages.js'
import { type EventSource, WebReader } from './read/event-reader.js'
import { LiveEvents } from './read/live-events.js'
import { type Query, type Requests, segment } from './requests.js'

interface CursorJson {
  id: string
  sequence: number
  session: number
  /** Missing before the first commit. */
  updatedAt?: string
}

/** The named position of a consumer, on a server; see `CursorApi`. */
export class WebCursor implements CursorApi {
  readonly topic: string
  readonly consumer: string
  readonly #requests: Requests
  readonly #selector: CheckedSelector
  readonly #match: CheckedQuery | undefined
  readonly #hold: boolean | undefined
  /** The session under which this object owns the cursor. */
  #session: number | undefined
  /** Resolves when the last commit has ended. */
  #committing: Promise<void> | undefined

  /** @internal Use `WebClient.cursor`. */
  constructor(
    requests: Requests,
    topics: TopicSelector,
    consumer: string,
    options?: CursorOptions,
  ) {
    checkOptions(options, ['match', 'hold'])
    const { name, selector } = checkCursor(topics, consumer, options?.hold)
    this.topic = name
    this.consumer = consumer
    this.#requests = requests
    this.#selector = selector
    this.#match = checkQuery(options?.match)
    this.#hold = options?.hold
  }

  /**
   * Reads from after the committed position, or from the start if there is none. With `from`, it
   * first moves the cursor there. Each iteration takes over the cursor.
   */
  read(options: CursorReadOptions = {}): EventReader {
    checkOptions(options, ['from', 'limit', 'follow', 'signal'])
    const from = options.from === undefined ? undefined : this.#position(options.from)
    const { signal } = options
    checkSignal(signal)
    const follow = checkBoolean('follow', options.follow)
    const limit = checkLimit(options.limit)
    const begin = async (): Promise<EventSource> => {
      const body = { hold: this.#hold, from: from && positionText(from) }
      const { id, session } = await this.#begin(body, signal)
      this.#session = session
      const request = {
        selector: this.#selector,
        match: this.#match,
        from: { type: 'id', id: BigInt(id) + 1n },
        to: undefined,
        reverse: false,
        limit,
        consistency: 'local',
        signal,
      } as const
      return follow
        ? new LiveEvents(this.#requests, request)
        : new EventPages(this.#requests, request)
    }
    return new WebReader(begin)
  }

  async commit(event: EventReference, ...rest: unknown[]): Promise<void> {
    this.#requests.assertGoingOn()
    if (rest[0] !== undefined) {
      checkOptions(rest[0], ['operations'])
      if ((rest[0] as { operations?: unknown }).operations !== undefined) {
        throw new ArgumentError(
          "'operations' work only with a log in this process, not with a server",
        )
      }
    }
    const { id, sequence } = checkReference(event, this.topic)
    // One after the other: requests in flight may overtake each other, and a cursor only moves ahead.
    const before = this.#committing
    let end = (): void => undefined
    this.#committing = new Promise((resolve) => {
      end = resolve
    })
    await before
    try {
      const owner = { hold: this.#hold, session: this.#session }
      const { session } = await this.#post('commit', { ...owner, id: String(id), sequence })
      this.#session = session
    } finally {
      end()
    }
  }

  async seek(position: Exclude<Position, { cursor: string }>): Promise<void> {
    this.#requests.assertGoingOn()
    const to = positionText(this.#position(position))
    const { session } = await this.#post('seek', { hold: this.#hold, to })
    this.#session = session
  }

  async lag(options?: ConsistencyOptions): Promise<number> {
    const query = { match: matchText(this.#match) }
    return (await this.#get<{ lag: number }>('/lag', options, query)).lag
  }

  async position(options?: ConsistencyOptions): Promise<CursorPosition | undefined> {
    const { id, sequence, updatedAt } = await this.#get<CursorJson>('', options)
    if (updatedAt === undefined) return undefined
    return withJson({ id: BigInt(id), sequence, updatedAt: new Date(updatedAt) })
  }

  async delete(): Promise<void> {
    this.#requests.assertGoingOn()
    this.#session = undefined
    await this.#requests.call({ method: 'DELETE', path: this.#path })
  }

  async #begin(body: object, signal: CursorReadOptions['signal']): Promise<CursorJson> {
    try {
      return await this.#post('begin', { ...body, match: matchText(this.#match) }, signal)
    } catch (error) {
      // An earlier server refuses the query. Without it, `hold` only keeps more.
      if (!String(error).includes("unknown field 'match'")) throw error
      return this.#post('begin', body, signal)
    }
  }

  get #path(): string {
    return `/topics/${segment(this.topic)}/cursors/${segment(this.consumer)}`
  }

  #position(position: Position): CheckedPosition {
    return checkPosition(position, !isOverSeveral(this.topic))
  }

  #post(action: string, body: object, signal?: CursorReadOptions['signal']): Promise<CursorJson> {
    const path = `${this.#path}/${action}`
    return this.#requests.call({ method: 'POST', path, body: JSON.stringify(body) }, signal)
  }

  async #get<Answer>(
    what: string,
    options: ConsistencyOptions | undefined,
    query: Query = {},
  ): Promise<Answer> {
    this.#requests.assertGoingOn()
    const consistency = checkConsistencyOptions(options)
    return this.#requests.call({ path: this.#path + what, query: { ...query, consistency } })
  }
}
