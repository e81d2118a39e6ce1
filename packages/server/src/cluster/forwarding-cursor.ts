import type {
  ConsistencyOptions,
  CursorPosition,
  CursorReadOptions,
  EventReader,
  EventReference,
  Position,
  ReadOptions,
  TopicSelector,
} from '@goethe/core'
import {
  type CheckedQuery,
  Reader,
  checkCursor,
  checkLimit,
  checkOptions,
  checkPosition,
  checkQuery,
  checkReference,
  checkSelector,
  isOverSeveral,
  topicsOfCursor,
} from '@goethe/core/contract'
import {
  create,
  eventLogMethods as methods,
  messages,
  type CursorName,
  commitCursorRequest,
  openCursorRequest,
  seekCursorRequest,
} from '@goethe/protocol'
import type { BlockReader, ServedCursor, ServedCursorOptions } from '../store/served-log.js'
import type { ForwardTarget, Forwarder } from './forwarder.js'

interface ForwardingCursorContext {
  readonly forwarder: Forwarder
  /** Returns the cursor as this member stores it. */
  own(session: number | undefined): ServedCursor
  /** Reads topics from this member. */
  read(topics: TopicSelector, options: ReadOptions): BlockReader
}

/** A cursor that the leader changes, while its events are read from this member. */
export class ForwardingCursor implements ServedCursor {
  readonly topic: string
  readonly consumer: string
  readonly #match: CheckedQuery | undefined
  readonly #hold: boolean | undefined
  readonly #context: ForwardingCursorContext
  #session: number | undefined

  constructor(
    topics: TopicSelector,
    consumer: string,
    options: ServedCursorOptions | undefined,
    context: ForwardingCursorContext,
  ) {
    checkOptions(options, ['match', 'hold', 'session'])
    this.topic = checkCursor(topics, consumer, options?.hold).name
    this.consumer = consumer
    this.#match = checkQuery(options?.match)
    this.#hold = options?.hold
    this.#session = options?.session
    this.#context = context
  }

  get session(): number | undefined {
    return this.#session
  }

  async begin(from?: Position): Promise<EventReference> {
    if (from !== undefined) checkPosition(from, !isOverSeveral(this.topic))
    return this.#change(
      (own) => own.begin(from),
      async (target) => {
        const request = openCursorRequest(this.#name, from, this.#match)
        const { session, id, sequence } = await this.#context.forwarder.carry(
          target,
          methods.openCursor,
          request,
        )
        this.#session = Number(session)
        return { id, sequence: Number(sequence) }
      },
    )
  }

  read(options: CursorReadOptions = {}): EventReader {
    checkOptions(options, ['from', 'limit', 'follow', 'signal'])
    const { from, follow, signal } = options
    if (from !== undefined) checkPosition(from, !isOverSeveral(this.topic))
    const limit = checkLimit(options.limit)
    const open = async () => {
      const { id } = await this.begin(from)
      const read = { from: { after: id }, follow, signal }
      const blocks = this.#context.read(topicsOfCursor(this.topic), read).blocks()
      return {
        next: async () => {
          const next = await blocks.next()
          return next.done === true ? undefined : next.value
        },
        close: async () => void (await blocks.return?.()),
      }
    }
    const match = this.#match
    const withoutCopiesIn = match && checkSelector(topicsOfCursor(this.topic))
    return new Reader(open, { reverse: false, limit, match, withoutCopiesIn, to: undefined })
  }

  async commit(event: EventReference): Promise<void> {
    checkReference(event, this.topic)
    await this.#change(
      (own) => own.commit(event),
      async (target) => {
        const held = this.#session === undefined ? undefined : BigInt(this.#session)
        const request = commitCursorRequest(this.#name, event, held)
        const { forwarder } = this.#context
        const { session } = await forwarder.carry(target, methods.commitCursor, request)
        this.#session = Number(session)
      },
    )
  }

  async seek(position: Exclude<Position, { cursor: string }>): Promise<void> {
    checkPosition(position, !isOverSeveral(this.topic))
    await this.#change(
      (own) => own.seek(position),
      async (target) => {
        const request = seekCursorRequest(this.#name, position)
        const { forwarder } = this.#context
        const { session } = await forwarder.carry(target, methods.seekCursor, request)
        this.#session = Number(session)
      },
    )
  }

  async delete(): Promise<void> {
    this.#session = undefined
    await this.#change(
      (own) => own.delete(),
      async (target) => {
        const { topic, consumer } = this
        const request = create(messages.DeleteCursorRequestSchema, { topic, consumer })
        await this.#context.forwarder.carry(target, methods.deleteCursor, request)
      },
    )
  }

  async lag(options?: ConsistencyOptions): Promise<number> {
    return this.#context.own(undefined).lag(options)
  }

  async position(options?: ConsistencyOptions): Promise<CursorPosition | undefined> {
    return this.#context.own(undefined).position(options)
  }

  get #name(): CursorName {
    return { topic: this.topic, consumer: this.consumer, hold: this.#hold }
  }

  /** Makes a change on the current leader. */
  async #change<Result>(
    here: (own: ServedCursor) => Promise<Result>,
    there: (target: ForwardTarget) => Promise<Result>,
  ): Promise<Result> {
    return this.#context.forwarder.whenLed(async (target) => {
      if (target !== undefined) return there(target)
      const own = this.#context.own(this.#session)
      const result = await here(own)
      this.#session = own.session
      return result
    })
  }
}
