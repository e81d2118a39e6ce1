/**
 * Sends the calls of a cursor to cursors.sql, and turns the refusals into errors. Core's `CursorShell` checks the calls and
 * keeps their order. A session is the number that a reader gets when it takes the cursor over. A commit with an earlier
 * session is refused, which fences the previous reader.
 */
import {
  type AbortSignalLike,
  type CursorPosition,
  type EventReader,
  type EventReference,
  type Position,
  withJson,
} from '@goethe/core/internal/api'
import { checkPosition, isOverSeveral, notesMovedBackError } from '@goethe/core/internal/arguments'
import { abortedError, dateOf } from '@goethe/core/internal/basics'
import {
  type CheckedCursor,
  type CursorReadBounds,
  type CursorTransport,
  alreadyCommittedError,
  eventNotFoundError,
  holdFields,
  missedEventsError,
  takenOverError,
} from '@goethe/core/internal/cursor'
import type { LogContext } from '../context.js'
import { idMax, textOfId } from '../database/ids.js'
import type { StoredPosition } from '../operations/cursors.js'
import type { CursorName, Query } from '../operations/fields.js'
import type { SeenEnd } from '../read/positions.js'
import type { Readers } from '../read/readers.js'
import { beginIfUnused, startsAnew } from './plain-cursors.js'
import { seekTargetOf, queryOf } from './requests.js'

/** The workers of this process, which must see the changes of their cursor in the order of the program's calls. */
export interface LocalWorkers {
  around<Result>(name: CursorName, change: () => Promise<Result>): Promise<Result>
}

export class CursorCalls implements CursorTransport {
  /** Two statements may run on two connections. */
  readonly keepsOrder = false
  readonly #context: LogContext
  readonly #readers: Readers
  readonly #workers: LocalWorkers
  readonly #cursor: CheckedCursor
  readonly #name: CursorName
  /** Defined during `beforeAppends`, whose call may look up the end only after other statements. */
  #seenEnd: SeenEnd | undefined

  /** The log's last removal before the last check of this cursor. The schema of release 0.14 does not tell it. */
  #checkedRemoval: string | undefined

  constructor(context: LogContext, readers: Readers, workers: LocalWorkers, cursor: CheckedCursor) {
    this.#context = context
    this.#readers = readers
    this.#workers = workers
    this.#cursor = cursor
    this.#name = { topics: cursor.topic, consumer: cursor.consumer }
  }

  assertOpen(): void {
    this.#context.lifecycle.assertOpen()
  }

  async begin(
    from: Position | undefined,
    signal?: AbortSignalLike,
  ): Promise<EventReference & { session: number }> {
    if (signal?.aborted) throw abortedError(signal)
    return this.#begin(from, queryOf(this.#cursor.match))
  }

  /** Delays the appends of this process until the call has ended, so that a start at 'end' does not pass them. */
  beforeAppends<Result>(call: Promise<Result>): Promise<Result> {
    const seen = (this.#seenEnd = { id: idMax })
    return this.#readers.positions.findEnd(call, seen).finally(() => {
      if (this.#seenEnd === seen) this.#seenEnd = undefined
    })
  }

  async seek(position: Position): Promise<number> {
    return (await this.#begin(position, undefined)).session
  }

  commit(event: EventReference, session: number | undefined): Promise<number> {
    const { database } = this.#context
    const { topic, consumer, hold } = this.#cursor
    const id = textOfId(event.id < 0n ? 0n : event.id)
    const query = queryOf(this.#cursor.match)
    const request = {
      ...this.#name,
      id,
      sequence: event.sequence,
      session,
      query,
      ...holdFields(hold),
    }
    return this.#change(async () => {
      // A repeated takeover would fence a reader that has come since. Any other commit is safe to repeat.
      const answer = await (session === undefined
        ? database.changeOnce('commit_cursor', request)
        : database.change('commit_cursor', request))
      if ('session' in answer) return answer.session
      if ('isFenced' in answer) throw takenOverError(topic, consumer)
      if ('notFound' in answer) throw eventNotFoundError(topic, event, referenceOf(answer.notFound))
      throw alreadyCommittedError(topic, consumer, referenceOf(answer.passed), event)
    })
  }

  async delete(): Promise<void> {
    await this.#change(() => this.#context.database.changeOnce('delete_cursor', this.#name))
  }

  read(begin: () => Promise<EventReference>, options: CursorReadBounds): EventReader {
    const { selector, match } = this.#cursor
    const start = async () => ({ type: 'id', id: (await begin()).id + 1n }) as const
    // True if the log has removed nothing since `#begin` checked for missed events, so that no further check is needed.
    let isCovered = false
    const onPage = (removal: string): void => {
      isCovered = !options.follow && removal === this.#checkedRemoval
    }
    const reader = this.#readers.readFrom(selector, start, { ...options, match, onPage })
    reader.isCovered = () => isCovered
    return reader
  }

  lag(): Promise<number> {
    const query = queryOf(this.#cursor.match)
    return this.#context.database.askCurrent(undefined, 'cursor_lag', { ...this.#name, query })
  }

  saveStart(from: Position): Promise<void> {
    const { topic, hold, match } = this.#cursor
    return this.#context.lifecycle.finish(async () => {
      const to = await seekTargetOf(
        this.#readers.positions,
        topic,
        checkPosition(from, !isOverSeveral(topic)),
        this.#seenEnd,
      )
      await beginIfUnused(this.#context.database, {
        ...this.#name,
        to,
        ...holdFields(hold),
        query: queryOf(match),
      })
    })
  }

  startsAnew(): Promise<boolean> {
    return startsAnew(this.#context.database, this.#name)
  }

  async missedTo(): Promise<bigint> {
    const { database } = this.#context
    const query = queryOf(this.#cursor.match)
    return BigInt((await database.ask('missed_to', { ...this.#name, query })) ?? 0)
  }

  async position(): Promise<CursorPosition | undefined> {
    const at = await this.#context.database.ask('describe_position', this.#name)
    if (at === null) return undefined
    return withJson({ ...referenceOf(at), updatedAt: dateOf(BigInt(at.updatedAt)) })
  }

  #begin(from: Position | undefined, query: Query): Promise<EventReference & { session: number }> {
    const { topic, hold, skipTrimmed } = this.#cursor
    return this.#change(async () => {
      const position = from === undefined ? undefined : checkPosition(from, !isOverSeveral(topic))
      const to =
        position && (await seekTargetOf(this.#readers.positions, topic, position, this.#seenEnd))
      const isStart = position?.type === 'start' || undefined
      const refusesMissed = !skipTrimmed || undefined
      const request = { ...this.#name, to, isStart, refusesMissed, query, ...holdFields(hold) }
      const answer = await this.#context.database.changeOnce('begin_cursor', request)
      if ('movesNotesBack' in answer) throw notesMovedBackError(topic)
      if ('hasMissed' in answer) throw missedEventsError(this.#cursor)
      this.#checkedRemoval = answer.removal
      return { ...referenceOf(answer), session: answer.session }
    })
  }

  #change<Result>(change: () => Promise<Result>): Promise<Result> {
    const { lifecycle, watcher } = this.#context
    return lifecycle.finish(async () => {
      const result = await this.#workers.around(this.#name, change)
      // The change may concern a reader or a worker that waits.
      watcher.poke()
      return result
    })
  }
}

function referenceOf({ id, sequence }: StoredPosition): EventReference {
  return { id: BigInt(id), sequence }
}
