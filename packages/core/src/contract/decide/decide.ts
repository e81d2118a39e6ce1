/**
 * `decide` runs a command with optimistic concurrency control. It folds events into a state, calls the callback, and
 * appends the result on the condition that no newer event matches the query. After a conflict, it retries.
 *
 * Commands with the same query also take a lock within the process (`DecisionQueues`). The lock only avoids conflicts.
 * Correctness depends on the condition alone.
 */
import type { AppendOptions, Receipt } from '../api/append-api.js'
import type {
  DecideOptions,
  DecidedWrite,
  DecideResult,
  Decision,
  DecisionLog,
} from '../api/decision-api.js'
import type {
  AnyQuery,
  EventTypeOf,
  KnownQuery,
  Matching,
  NewEventOf,
  StoredEventOf,
} from '../api/typed-log.js'
import { systemClock } from '../clock.js'
import { GoetheError, abortedError, isGoetheError } from '../errors.js'
import { isPromise } from '../support/kinds.js'
import { Basis } from './basis.js'
import { checkUnreadEvents } from './blind-commands.js'
import { type Outcome, outcomeInTime } from './callback-outcome.js'
import {
  appendDecided,
  appendOnce,
  fingerprintOfDecision,
  firstReceipt,
  isKeyConflict,
} from './decided-append.js'
import { type DecisionLimits, checkDecide, checkNoSurplus, writeOf } from './decision-arguments.js'
import type { OwnOptions } from './own-options.js'
import { keyOfContendedItem } from './turn-keys.js'
import { DecisionQueues } from './decision-queues.js'
import type { UnlessWidened } from './widened-type.js'

type Callback<State, Decided = Decision> = (state: State) => Decided | PromiseLike<Decided>

/** The conditional type makes the compiler infer `Log` first, so that `type: 'Booked'` stays a literal type. */
type CallbackOn<Log, State> = Log extends unknown
  ? Callback<State, Decision<NewEventOf<Log>, EventTypeOf<Log>>>
  : never

/** Runs a command with `cache` or `snapshot`, as the next signature describes. Its result has a `position`. */
export function decide<Log extends DecisionLog, State, const Match extends AnyQuery = undefined>(
  log: Log,
  topic: string,
  options: DecideOptions<
    State,
    Matching<StoredEventOf<Log>, Match>,
    KnownQuery<Match, EventTypeOf<Log>>
  > &
    ({ cache: string } | { snapshot: unknown }),
  callback: CallbackOn<Log, State>,
): Promise<DecideResult<State, NewEventOf<Log>> & { position: string }>
/**
 * Runs a command: reads the events that match, folds them into a state, and appends to `topic` what the
 * callback returns for that state. If another matching event was stored meanwhile, it adds the new events
 * to the state and calls the callback again. So the callback must change nothing, not even the state.
 *
 * The callback may also return `{ events, others, schedule, unschedule }`, which become one atomic write.
 *
 * Decisions on the same query of one log wait for each other within a process. If the callback returns no
 * events or throws, a linearizable read first confirms that its state was up to date.
 *
 * Unless you pass `skipTrimmed`, it rejects if the state would lack trimmed events, or if it has `match` and one of its topics
 * has a retention. It also rejects if an event fits `match`, but `in` leaves out `topic`.
 *
 * Rejects with the error of the callback, with GOETHE_CONFLICT after `attemptsMax` attempts, with
 * GOETHE_LIMIT after `timeoutMs`, and as `read` and `append` do. It never repeats an append whose outcome
 * is unknown, unless it has an `idempotencyKey`.
 */
export function decide<Log extends DecisionLog, State, const Match extends AnyQuery = undefined>(
  log: Log,
  topic: string,
  options: DecideOptions<
    State,
    Matching<StoredEventOf<Log>, Match>,
    KnownQuery<Match, EventTypeOf<Log>>
  >,
  callback: CallbackOn<Log, State>,
): Promise<DecideResult<State, NewEventOf<Log>>>
/** No call has this signature. With more than three, TypeScript 5 reports only the error of the last one. @hidden */
export function decide(log: never, topic: never, options: never, callback: never): never
/** Provides the compiler's error for a call that matches no other overload. @hidden */
export function decide<
  Log extends DecisionLog,
  State,
  const Match extends AnyQuery = undefined,
  Returned = unknown,
>(
  log: Log,
  topic: string,
  options: DecideOptions<
    State,
    Matching<StoredEventOf<Log>, Match>,
    KnownQuery<Match, EventTypeOf<Log>>
  >,
  callback: UnlessWidened<Log, State, Returned, CallbackOn<Log, State>>,
): Promise<DecideResult<State, NewEventOf<Log>>>
export function decide<State>(
  log: DecisionLog,
  topic: string,
  options: DecideOptions<State>,
  callback: Callback<State>,
  surplus?: unknown,
): Promise<DecideResult<State>> {
  try {
    checkNoSurplus('decide', surplus)
    return new Command(log, topic, options, callback).run()
  } catch (error) {
    // Not an async function, which would cost more promises for each decision.
    return Promise.reject(error as Error)
  }
}

/** One call of `decide`. */
class Command<State> {
  readonly #log: DecisionLog
  readonly #topic: string
  readonly #options: OwnOptions<State>
  readonly #callback: Callback<State>
  readonly #limits: DecisionLimits
  /** Reads and folds the state, and builds the condition of the append. */
  readonly #basis: Basis<State>
  readonly #locks: DecisionQueues
  /** Key of the lock that the command holds during all its attempts. */
  readonly #queryLockKey: string
  /** True with `cache` or `snapshot`: the state may come from an earlier call, and a later call may reuse it. */
  readonly #resumes: boolean
  /** Key of the lock that it takes after a conflict. Its holder takes no further lock, so there is no deadlock. */
  #itemLockKey: string | undefined
  /** True once the callback has thrown the error with which the command ends. */
  #failedInCallback = false

  constructor(
    log: DecisionLog,
    topic: string,
    options: DecideOptions<State>,
    callback: Callback<State>,
  ) {
    this.#limits = checkDecide(topic, options, callback)
    this.#log = log
    this.#topic = topic
    this.#callback = callback
    // `true` says that the command may create its topic, so the read takes that name literally, even with a '*'.
    this.#basis = new Basis(log, topic, options, this.#limits.attemptsMax, true)
    this.#options = this.#basis.options
    this.#locks = DecisionQueues.of(log)
    this.#queryLockKey = this.#basis.key
    this.#resumes = options.cache !== undefined || 'snapshot' in options
  }

  async run(): Promise<DecideResult<State>> {
    const basis = this.#basis
    const hasKey = this.#options.idempotencyKey !== undefined
    const acquiring = this.#locks.take(this.#queryLockKey, this.#options.signal)
    if (acquiring !== undefined) await acquiring
    try {
      await (this.#resumes ? basis.resume('local') : basis.load())
      for (let attempts = 1; ; attempts++) {
        // Look up the idempotency key after each read, so the callback never gets a state with the command's own
        // events.
        const first = hasKey ? await firstReceipt(this.#log, this.#topic, this.#keyed()) : undefined
        if (first !== undefined) return this.#result([], first, attempts - 1)
        const returned = this.#runCallback()
        const outcome = isPromise(returned) ? await returned : returned
        const write = 'value' in outcome ? writeOf(outcome.value) : undefined
        if (write !== undefined) {
          const { events } = write
          if (basis.query !== undefined)
            checkUnreadEvents(this.#log, this.#topic, basis.selector, basis.query, write)
          try {
            if (hasKey || write.others !== undefined) return await this.#store(write, attempts)
            const receipt = await this.#log.append(this.#topic, events, basis.appendOptions(write))
            return this.#result(events, receipt, attempts)
          } catch (error) {
            // Only these codes prove that the append was not stored.
            if (isGoetheError(error, 'GOETHE_EVENT_NOT_FOUND')) await this.#explainRefusal()
            else if (!isGoetheError(error, 'GOETHE_CONFLICT')) throw error
            if (isKeyConflict(error)) throw error
            this.#checkAttempts(attempts, error)
          }
          await this.#prepareRetry()
        } else if (basis.isCurrent || !(await basis.confirm())) {
          // There is nothing to append, and the state was up to date: `confirm` returns true only if it was not.
          // Only the confirmation may have shown that a topic has lost all its events.
          const { trimmedError } = basis
          if (trimmedError !== undefined) throw trimmedError
          if ('value' in outcome) return this.#result([], undefined, attempts)
          this.#failedInCallback = true
          throw outcome.error
        } else this.#checkAttempts(attempts, 'error' in outcome ? outcome.error : undefined)
      }
    } catch (error) {
      this.#rejectWaitersOnOutage(error)
      throw error
    } finally {
      this.#releaseItemLock()
      this.#locks.pass(this.#queryLockKey)
    }
  }

  /** Throws why the log has refused an append that needs all events, unless that reason has just gone. */
  async #explainRefusal(): Promise<void> {
    await this.#basis.askIfComplete()
    const { trimmedError } = this.#basis
    if (trimmedError !== undefined) throw trimmedError
  }

  /** Appends a decision that has an idempotency key, or events for other topics. */
  async #store(write: DecidedWrite, attempts: number): Promise<DecideResult<State>> {
    const [receipt, ...otherReceipts] = await (this.#options.idempotencyKey === undefined
      ? appendDecided(this.#log, this.#topic, write, this.#basis.appendOptions(write))
      : appendOnce(this.#log, this.#topic, write, this.#keyed(write)))
    const result = this.#result(write.events, receipt, attempts)
    // An earlier call has used the key, and may have stored different events.
    if (result.repeated === true) result.events = []
    else if (write.others !== undefined) result.otherReceipts = otherReceipts
    return result
  }

  /** The options of a write with the command's idempotency key. */
  #keyed(write: DecidedWrite = { events: [] }): AppendOptions {
    const { idempotencyKey } = this.#options
    const fingerprint = fingerprintOfDecision(this.#options.fingerprint)
    return { idempotencyKey, fingerprint, ...this.#basis.appendOptions(write) }
  }

  #result(
    events: DecidedWrite['events'],
    receipt: Receipt | undefined,
    attempts: number,
  ): DecideResult<State> {
    const result: DecideResult<State> = { state: this.#basis.state, events, receipt, attempts }
    if (this.#options.idempotencyKey !== undefined) result.repeated = receipt?.repeated === true
    if (this.#resumes) result.position = this.#basis.position
    const { snapshotDropped } = this.#basis
    if (snapshotDropped !== undefined) result.snapshotDropped = snapshotDropped
    return result
  }

  /** Calls the callback with the current state, and returns its value or its error. */
  #runCallback(): Outcome<Decision> | Promise<Outcome<Decision>> {
    const { signal, clock } = this.#options
    if (signal?.aborted) throw abortedError(signal)
    const { trimmedError } = this.#basis
    // Like an error of the callback, it counts only if the state is up to date.
    if (trimmedError !== undefined) return { error: trimmedError }
    const { state } = this.#basis
    let value: ReturnType<Callback<State>>
    try {
      value = this.#locks.call(this.#queryLockKey, this.#callback, state)
    } catch (error) {
      return { error }
    }
    if (!isPromiseLike(value)) return { value }
    return outcomeInTime(value, clock ?? systemClock(), this.#limits.timeoutMs, signal)
  }

  /** Updates the state after a conflict. If the query has several items, locks the one that the newest event matches. */
  async #prepareRetry(): Promise<void> {
    const basis = this.#basis
    const { match, signal } = this.#options
    // Try a local read first, because a slow retry is likely to conflict again. If it finds nothing new, a follower may
    // be lagging, so ask the leader.
    if (!(await basis.catchUp()) && !(await basis.confirm())) basis.noteUnexplainedConflict()
    // Different queries can share an item, such as one course in many bookings. Their retries run one at a time.
    const key = basis.last && keyOfContendedItem(basis.topics, match, basis.last)
    if (key === undefined || key === this.#itemLockKey) return
    this.#releaseItemLock()
    const acquiring = this.#locks.take(key, signal)
    if (acquiring !== undefined) await acquiring
    this.#itemLockKey = key
    if (acquiring !== undefined) await basis.catchUp()
  }

  #releaseItemLock(): void {
    if (this.#itemLockKey !== undefined) this.#locks.pass(this.#itemLockKey)
    this.#itemLockKey = undefined
  }

  #checkAttempts(attempts: number, cause: unknown): void {
    if (attempts < this.#limits.attemptsMax) return
    throw new GoetheError(
      'GOETHE_CONFLICT',
      `Every attempt of a decision for topic '${this.#topic}' conflicted with another write ` +
        `(attemptsMax is ${attempts}); it appended nothing. Retry, narrow its 'match', or raise attemptsMax`,
      { cause, details: { topic: this.#topic } },
    )
  }

  /**
   * If the log is unreachable, rejects the commands that wait for this one's locks. Otherwise they would time out one
   * after the other.
   */
  #rejectWaitersOnOutage(cause: unknown): void {
    const isOutage =
      isGoetheError(cause, 'GOETHE_UNAVAILABLE') || isGoetheError(cause, 'GOETHE_DEADLINE')
    if (!isOutage || this.#failedInCallback) return
    const error = new GoetheError(
      'GOETHE_UNAVAILABLE',
      `This decision appended nothing, because the one before it got no answer: ${(cause as Error).message}`,
      { cause },
    )
    this.#locks.refuseWaiting(this.#queryLockKey, error)
    if (this.#itemLockKey !== undefined) this.#locks.refuseWaiting(this.#itemLockKey, error)
  }
}

function isPromiseLike<Value>(value: Value | PromiseLike<Value>): value is PromiseLike<Value> {
  return typeof (value as Partial<PromiseLike<Value>> | undefined)?.then === 'function'
}
