/**
 * `log.consumer` and `log.cursor` return at once, but their option `hold` must protect events although nobody reads yet.
 * So the log stores the hold in the background, and its calls that depend on holds wait for that. `hold: 'bounded'` is
 * stored only with the first worker or the first write.
 *
 * A `StarCheck` refuses a topic name in which the program has used '*' as a wildcard. A hold is set only after it.
 */
import type { ConsumerOptions } from '../api/consumer-api.js'
import type { ReadTopics } from '../api/read-api.js'
import { type CursorTopics, describeTopics, topicsOfCursor } from '../arguments/cursor-topics.js'
import { describeValue } from '../arguments/names.js'
import { selects } from '../arguments/position.js'
import { ArgumentError, GoetheError, isGoetheError } from '../errors.js'
import { type StarCheck, afterStarCheck } from '../read/star-topics.js'
import { warn } from '../warnings/warn.js'
import { checkCursor } from './cursor-options.js'

/** A consumer or a cursor. `topic` is the name of its topics. */
interface Holder {
  readonly topic: string
  readonly consumer: string
}

/** A `hold: true` that the log has not stored. `topics` is the name of its topics. */
interface FailedHold {
  readonly topics: string
  readonly subject: string
  readonly error: Error
}

type SetHold = (topics: string, consumer: string, hold: boolean) => Promise<unknown>

export class DeclaredHolds {
  readonly #setHold: SetHold
  /** These cursors may still store their holds themselves. */
  readonly #cursors = new Map<Holder, StarCheck | undefined>()
  readonly #calls = new Set<Promise<FailedHold | undefined>>()

  /** The log must finish a call of `setHold` before it closes. */
  constructor(setHold: SetHold) {
    this.#setHold = setHold
  }

  /** Stores the option `hold` of a new consumer, and returns the consumer. */
  addConsumer<Consumer extends Holder>(
    consumer: Consumer,
    options: ConsumerOptions | undefined,
    check: StarCheck | undefined,
  ): Consumer {
    if (typeof options?.hold === 'boolean')
      this.#store(consumer, options.hold, check, options.onWarning)
    return consumer
  }

  /** Stores the hold of a new cursor, unless the program uses that cursor at once. */
  addCursor(cursor: Holder, check: StarCheck | undefined): void {
    this.#cursors.set(cursor, check)
    void Promise.resolve().then(() => this.flush())
  }

  /**
   * Leaves it to the cursor to store its hold. Call this when the cursor begins a write, because that carries the hold.
   */
  leaveTo(cursor: Holder): void {
    this.#cursors.delete(cursor)
  }

  /** Begins to store the holds of all new cursors. */
  flush(): void {
    for (const [cursor, check] of this.#cursors) this.#store(cursor, true, check)
    this.#cursors.clear()
  }

  /** Makes a call once the holds so far are stored. Usually they are, and the call begins at once. */
  after<Result>(call: () => Promise<Result>): Promise<Result> {
    this.flush()
    return this.#calls.size === 0 ? call() : Promise.all(this.#calls).then(call)
  }

  /** As `after`, for a call that removes events of a topic, or of any without one. It rejects if a hold of these fails. */
  beforeRemoval<Result>(topic: string | undefined, call: () => Promise<Result>): Promise<Result> {
    this.flush()
    if (this.#calls.size === 0) return call()
    return Promise.all(this.#calls).then((outcomes) => {
      const failed = outcomes.find(
        (one) => one && (topic === undefined || selects(topicsOfCursor(one.topics), topic)),
      )
      if (failed !== undefined) throw removalError(failed)
      return call()
    })
  }

  #store(
    holder: Holder,
    hold: boolean,
    check: StarCheck | undefined,
    onWarning?: ConsumerOptions['onWarning'],
  ): void {
    const subject = `'${holder.consumer}' of ${describeTopics(holder.topic)}`
    const store = (): Promise<unknown> => this.#setHold(holder.topic, holder.consumer, hold)
    const call: Promise<FailedHold | undefined> = afterStarCheck(hold ? check : undefined, store)
      .then(
        () => undefined,
        (error: Error) => {
          const message =
            `The log has not stored the option 'hold' for ${subject}: ${error.message}. ` +
            'Remove the cause, and then start again or call setHold()'
          warn('GOETHE_HOLD_NOT_STORED', message, { scope: this, subject, onWarning })
          return hold ? { topics: holder.topic, subject, error } : undefined
        },
      )
      .then((failed) => {
        this.#calls.delete(call)
        return failed
      })
    this.#calls.add(call)
  }
}

function removalError({ subject, error }: FailedHold): Error {
  if (!isGoetheError(error)) return error
  return new GoetheError(
    error.code,
    `Nothing was removed, because the log has not stored the hold of ${subject}: ${error.message}. ` +
      'Remove the cause, and call setHold() before you try again',
    { cause: error },
  )
}

/** Throws ArgumentError for invalid arguments of `setHold`. */
export function checkSetHold(topics: ReadTopics, consumer: string, hold: boolean): CursorTopics {
  if (typeof hold === 'boolean') return checkCursor(topics, consumer, hold)
  throw new ArgumentError(`setHold() needs true or false; got ${describeValue(hold)}`)
}
