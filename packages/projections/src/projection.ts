/**
 * The public class `Projection`. It reads the log in batches, checks each batch, and lets `ReadModel` apply it in a
 * transaction. Its collaborators each have one job:
 *
 * - `Continuity` notices removed events and a restored log.
 * - `Releases` lets releases of the application with different topics or queries share one position.
 * - `Standby` waits while a later version, or newer code, must apply the events.
 * - `ProjectionHold` keeps retention away from unapplied events, and `Reporter` tells the log the position.
 *
 * A `Standing` is the stored progress of this version. It has a `shownId` while the version is built beside an earlier
 * one that queries still read: the last event that the earlier one has applied.
 */
import {
  type AbortSignalLike,
  type AnyQuery,
  ArgumentError,
  type BasicLogApi,
  type EventTypeOf,
  GoetheError,
  type KnownQuery,
  type LogEvent,
  type Matching,
  type ProjectionState,
  type ReadOptions,
  type ReadTopics,
  type Receipt,
  type StoredEventOf,
  type TypedLog,
  isGoetheError,
  systemClock,
} from '@goethe/core'
import { engineFactsOf, pause } from '@goethe/core/internal/api'
import {
  type CheckedTopics,
  checkAwaited,
  checkOptions,
  checkSignal,
  describeValue,
} from '@goethe/core/internal/arguments'
import { abortedError } from '@goethe/core/internal/basics'
import { isCopyWithin } from '@goethe/core/internal/format'
import { checkRead } from '@goethe/core/internal/read'
import { Attempts } from './attempts.js'
import { Backlog } from './backlog.js'
import { Continuity } from './continuity.js'
import { firstAborted } from './first-aborted.js'
import { LogHistory } from './log-history.js'
import {
  type CheckedProjection,
  type ProjectionOptions,
  type RedactedEvent,
  type WithData,
  checkProjection,
} from './projection-options.js'
import { ReadModel, type Standing } from './read-model.js'
import { Releases } from './releases.js'
import { awaitReplica } from './replica-wait.js'
import { Reporter } from './reporter.js'
import { Standby, isOfNewerEvent } from './standby.js'
import {
  ReplacedError,
  type Source,
  activeProgress,
  isReplaced,
  isSamePosition,
} from './versions.js'
import { ProjectionHold } from './hold.js'

/** Another instance gets this long to apply new events. That covers a poll of a log in PostgreSQL, and a transaction. */
const headStartMs = 250

export interface ProjectionRunOptions {
  /** Ends the call with GOETHE_ABORTED, after the transaction in progress. */
  signal?: AbortSignalLike | undefined
}

export interface CatchUpOptions extends ProjectionRunOptions {
  /**
   * The receipt of an append. The call applies no later event, unless a new version needs it before queries can
   * read that version. On a replica of PostgreSQL, it waits up to 30 seconds for the append, and then rejects with
   * GOETHE_UNAVAILABLE. Default: the end of the log.
   */
  upTo?: Pick<Receipt, 'lastId'> | undefined
}

/**
 * Keeps a read model up to date with the events of one topic, of several topics or of the whole log.
 * One transaction applies events and stores their position, so each event counts exactly once,
 * whatever fails. Several instances of a projection may run at once, also in several processes:
 * each event is applied by one of them.
 */
export class Projection<
  Transaction,
  Log extends BasicLogApi = BasicLogApi,
  const Match extends AnyQuery = AnyQuery,
> {
  readonly #log: BasicLogApi
  readonly #source: Source
  readonly #selector: CheckedTopics
  readonly #options: CheckedProjection<Transaction>
  readonly #model: ReadModel<Transaction>
  readonly #history: LogHistory
  readonly #continuity: Continuity
  readonly #reporter: Reporter
  readonly #hold: ProjectionHold
  readonly #standby: Standby<Transaction>
  readonly #releases: Releases<Transaction>
  /** Number of calls of `run` that have not ended. */
  #runs = 0
  readonly #closing = new AbortController()
  readonly #calls = new Set<Promise<void>>()

  constructor(
    log: BasicLogApi & { readonly '~events'?: undefined },
    topics: ReadTopics,
    options: ProjectionOptions<Transaction>,
  )
  /** With `applyRedacted`, each event of `apply` has its `data`, also if the schemas are `strict`. */
  constructor(
    log: Log,
    topics: ReadTopics,
    options: ProjectionOptions<
      Transaction,
      WithData<Matching<StoredEventOf<Log>, Match>>,
      KnownQuery<Match, EventTypeOf<Log>>
    > & { applyRedacted: (events: readonly RedactedEvent[], transaction: Transaction) => unknown },
  )
  /** With a log of `withSchemas`, `apply` gets the events of the types in `match`. */
  constructor(
    log: Log,
    topics: ReadTopics,
    options: ProjectionOptions<
      Transaction,
      Matching<StoredEventOf<Log>, Match>,
      KnownQuery<Match, EventTypeOf<Log>>
    >,
  )
  /** If the log also has events without a schema, `match` may name these, and `apply` gets plain events. */
  constructor(
    log: BasicLogApi & TypedLog<string, unknown, unknown, false>,
    topics: ReadTopics,
    options: ProjectionOptions<Transaction>,
  )
  // Repeated, because the compiler explains only the last overload, and this one names a misspelt type.
  constructor(
    log: Log,
    topics: ReadTopics,
    options: ProjectionOptions<
      Transaction,
      Matching<StoredEventOf<Log>, Match>,
      KnownQuery<Match, EventTypeOf<Log>>
    >,
  )
  constructor(log: BasicLogApi, topics: ReadTopics, options: ProjectionOptions<Transaction>) {
    checkAwaited(log)
    const checked = checkProjection(options)
    const onError: typeof checked.onError = (error, failure) => {
      if (failure.attempts === 0) this.#reporter.failed(error, 0, [])
      checked.onError(error, failure)
    }
    this.#options = { ...checked, onError }
    this.#selector = checkRead(topics, { match: this.#options.match }).selector
    this.#log = log
    const source = {
      topics: this.#selector.type === 'list' ? this.#selector.topics : topics,
      match: this.#options.match,
    }
    this.#source = source
    this.#reporter = new Reporter(log, source.topics, { ...checked, name: checked.store.name })
    this.#hold = new ProjectionHold(log, source, checked)
    this.#model = new ReadModel(this.#options, source)
    this.#history = new LogHistory(log, source.topics)
    this.#continuity = new Continuity({
      ...this.#options,
      name: this.#options.store.name,
      history: this.#history,
      hold: this.#hold,
      isOfOneTopic: this.#selector.type === 'topic',
      storedProgress: () => this.#model.progress(),
    })
    const context = { log, source, options: this.#options, model: this.#model }
    this.#standby = new Standby({
      ...context,
      history: this.#history,
      continuity: this.#continuity,
    })
    this.#releases = new Releases({ ...context, standby: this.#standby })
  }

  /** The name of its store. */
  get name(): string {
    return this.#options.store.name
  }

  /**
   * Applies the stored events, then new ones as they come. After an error it reports it to `onError`
   * and tries again, after a growing delay. Resolves when `close` is called; rejects with
   * GOETHE_ABORTED when the signal fires, with GOETHE_CLOSED when the log is closed, with
   * GOETHE_WRITE_FAILED if an embedded log must be opened again, and with GOETHE_READ_ONLY if the log
   * is a replica of a bucket. If a later version replaces this one, it tells `onError` once, and stands by.
   */
  async run(options: ProjectionRunOptions = {}): Promise<void> {
    checkOptions(options, ['signal'])
    await this.#call(options, async (signal) => {
      if (this.#runs++ === 0) this.#reporter.started()
      const endExcuse = this.#hold.excuse()
      try {
        await this.#follow(signal)
      } finally {
        endExcuse?.()
        if (--this.#runs === 0) this.#reporter.stopped()
      }
    })
  }

  /**
   * Applies every event that was acknowledged before the call, and resolves. Later queries thus see the
   * program's own appends, and the projection holds none of these events. Does not retry: rejects with the first error.
   *
   * If a later version has replaced this one, the call waits until the version that queries read has applied the
   * events. It rejects with GOETHE_FENCED if that version makes no progress for ten seconds, unless
   * `rollBackAfterMs` is set.
   */
  async catchUp(options: CatchUpOptions = {}): Promise<void> {
    checkOptions(options, ['upTo', 'signal'])
    const { upTo } = options
    if (upTo !== undefined && !(typeof upTo?.lastId === 'bigint' && upTo.lastId >= 0n)) {
      throw new ArgumentError(
        `'upTo' must be a receipt, or { lastId } with a bigint; got ${describeValue(upTo)}`,
      )
    }
    await this.#call(options, async (signal) => {
      const attempts = new Attempts(this.#options)
      try {
        const id = upTo?.lastId
        let appliedId = await this.#catchUp(id, signal, attempts)
        // The append may be of other topics, or a replica may not have had it yet.
        const isOpen = id !== undefined && appliedId < id
        if (isOpen && (await awaitReplica(this.#history, id, this.#options.clock, signal)))
          appliedId = await this.#catchUp(id, signal, attempts)
        await this.#hold.caughtUp(appliedId, signal)
      } catch (error) {
        if (this.#closing.signal.aborted) throw closedError(this.#options.store.name)
        await this.#checkNoReplica(error)
        // A running instance meets the same error, and knows more about it.
        if (!signal.aborted && this.#runs === 0) this.#report(error, attempts, 'failed')
        throw error
      } finally {
        if (this.#runs === 0) this.#reporter.flush()
        if (this.#runs === 0) await this.#hold.flushUntil(signal)
      }
    })
  }

  /**
   * Number of events that are not applied yet. With `match`, or over several topics, it reads these
   * events to count them. If a later version has replaced this one, it counts for the version that queries read.
   */
  async lag(): Promise<number> {
    return (await this.#backlog()).count()
  }

  /** Age of the oldest event that is not applied yet, in milliseconds; 0 if there is none. */
  async lagMs(): Promise<number> {
    const backlog = await this.#backlog()
    const now = this.#options.clock.now()
    const next = await backlog.first()
    return next === undefined ? 0 : Math.max(Number((now - next.id) / 1_000_000n), 0)
  }

  /** Ends `run` after the transaction in progress. Close the projection before its log. Idempotent. */
  async close(): Promise<void> {
    this.#closing.abort()
    await Promise.allSettled(this.#calls)
    await Promise.all([this.#reporter.close(), this.#hold.close()])
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  async #follow(signal: AbortSignal): Promise<void> {
    const attempts = new Attempts(this.#options)
    let standsBy = false
    while (!this.#closing.signal.aborted) {
      try {
        if (standsBy) await this.#standby.awaitReturn(signal)
        standsBy = false
        const standing = await this.#applyStored(signal, attempts)
        await this.#applyAfter(standing, { follow: true, signal }, attempts)
      } catch (error) {
        if (this.#closing.signal.aborted) return
        if (signal.aborted || isGoetheError(error, 'GOETHE_CLOSED')) throw error
        const failure = engineFactsOf(this.#log)?.failure?.()
        if (failure !== undefined) throw failure
        await this.#checkNoReplica(error)
        standsBy ||= ReplacedError.is(error)
        if (standsBy) this.#hold.replaced()
        this.#report(error, attempts, 'retrying')
        await attempts.waitAfter(error, signal)
      }
    }
  }

  /** Applies the events up to `id`, or waits for the newer code that must apply them. Resolves with the last applied id, or 0n if it has waited. */
  async #catchUp(id: bigint | undefined, signal: AbortSignal, attempts: Attempts): Promise<bigint> {
    for (;;) {
      try {
        const { progress } = await (id === undefined
          ? this.#applyStored(signal, attempts)
          : this.#applyUpTo(id, signal, attempts))
        return progress.lastId
      } catch (error) {
        // If a later version has replaced this one, or an event needs newer code, another instance must apply it.
        if (!ReplacedError.is(error) && !isOfNewerEvent(error)) throw error
        const endId = id ?? (await this.#history.endId())
        if (ReplacedError.is(error)) {
          this.#hold.replaced()
          if (await this.#standby.awaitReplacement(endId, signal)) return 0n
        } else if (await this.#standby.awaitOthers(endId, signal)) return 0n
        else throw error
      }
    }
  }

  async #checkNoReplica(cause: unknown): Promise<void> {
    if (!(await this.#history.isReplicaError(cause))) return
    throw new GoetheError(
      'GOETHE_READ_ONLY',
      `Projection '${this.#options.store.name}' cannot read a replica of a bucket, which may lack the latest ` +
        'events. Give it the log of the writer',
      { cause },
    )
  }

  #report(error: unknown, { present }: Attempts, state: ProjectionState): void {
    this.#reporter.failed(error, present.attempts, present.events, state)
  }

  /** Rejects if the last applied event does not belong to the history of this log. */
  async #backlog(): Promise<Backlog> {
    const { version } = this.#options
    const versions = await this.#model.versions()
    if (versions !== undefined && isReplaced(versions, version)) {
      return this.#standby.backlogOf(versions)
    }
    const progress = activeProgress(versions, version)
    if (progress !== undefined) await this.#continuity.checkLog(progress)
    return new Backlog(this.#log, this.#source, progress?.lastId ?? 0n)
  }

  async #begin(signal: AbortSignal): Promise<Standing> {
    const standing = await this.#model.begin(this.#history, async (current, isRebuild) => {
      if (current === undefined) return this.#continuity.checkFirstBuild()
      await this.#hold.checkEarlier(current)
      if (!isRebuild) return
      await this.#continuity.checkRebuild(current)
      this.#hold.succeeds(current)
    })
    const joined = await this.#releases.join(standing, signal)
    this.#hold.noteReleases(joined.progress)
    return joined
  }

  /** Applies the events up to the end of the log, and publishes a version that is now complete. */
  async #applyStored(signal: AbortSignal, attempts: Attempts): Promise<Standing> {
    const options = { consistency: 'linearizable', signal } as const
    let standing = await this.#begin(signal)
    this.#reporter.stands(standing.progress.lastId)
    // The former version may get ahead during each read.
    for (let mayPublish = false; ; mayPublish = true) {
      const { shownId } = standing
      standing = await this.#applyAfter(standing, options, attempts, mayPublish)
      const checked = standing.progress
      await this.#continuity.check(checked, [])
      if (shownId !== undefined) standing = await this.#model.publish(checked, shownId)
      if (standing.shownId !== undefined || !isSamePosition(standing.progress, checked)) continue
      this.#reporter.applied(standing.progress.lastId)
      this.#hold.applied(standing.progress.lastId)
      return standing
    }
  }

  /** Without progress it reports no success, because a later event may be failing. */
  async #applyUpTo(id: bigint, signal: AbortSignal, attempts: Attempts): Promise<Standing> {
    const before = await this.#begin(signal)
    if (signal.aborted) throw abortedError(signal)
    this.#reporter.stands(before.progress.lastId)
    if (before.shownId !== undefined) return await this.#applyStored(signal, attempts)
    if (before.progress.lastId >= id) {
      await this.#continuity.checkLog(before.progress)
      return before
    }
    const options = { to: id + 1n, consistency: 'linearizable', signal } as const
    const after = await this.#applyAfter(before, options, attempts)
    await this.#continuity.check(after.progress, [])
    return after
  }

  /** Applies the events after the last applied one. */
  async #applyAfter(
    before: Standing,
    options: ReadOptions & { signal: AbortSignal },
    attempts: Attempts,
    mayPublish = false,
  ): Promise<Standing> {
    let standing = before
    let logId: string | undefined
    let wasOvertaken = false
    await this.#hold.beforeRead(before.progress.lastId)
    for await (const read of this.#batches({
      ...options,
      from: { after: before.progress.lastId },
    })) {
      if (wasOvertaken) standing = await this.#giveHeadStart(standing, read, options.signal)
      logId ??= await this.#history.logId()
      await this.#continuity.check(standing.progress, read)
      let left = read.filter(({ id }) => id > standing.progress.lastId)
      while (left.length > 0) {
        if (options.signal.aborted) throw abortedError(options.signal)
        const checked = standing.progress
        const wanted = left.slice(0, attempts.sizeFor(left))
        this.#hold.noteReleases(checked)
        const admitted = await this.#releases.admit(checked, wanted, options.signal)
        // `Releases` admits nothing if it has waited until another instance moved the position.
        if (admitted === undefined) standing = await this.#model.standingSince(checked)
        else {
          const point = await this.#continuity.pointOf(admitted.events, checked)
          const batch = { ...admitted, logId, point, shouldApply: this.#shouldApply, mayPublish }
          standing = await attempts.with(batch.events, () => this.#model.apply(batch, checked))
        }
        const { lastId } = standing.progress
        wasOvertaken = options.follow === true && lastId !== this.#model.ownLastId
        this.#reporter.applied(lastId)
        this.#hold.applied(lastId)
        left = left.filter(({ id }) => id > lastId)
        // Another instance has moved the position, so the rest must continue that one.
        if (lastId !== admitted?.events.at(-1)!.id && left.length > 0)
          await this.#continuity.check(standing.progress, left)
      }
      // An instance with Goethe 0.13 may have passed these events without applying them.
      await this.#releases.check(standing.progress, options.signal)
    }
    return standing
  }

  /**
   * Lets the instance that has applied the last events apply these too, so that only one opens a transaction for them.
   * It waits in real time, because no clock of a test moves the other process.
   */
  async #giveHeadStart(
    before: Standing,
    events: readonly LogEvent[],
    signal: AbortSignal,
  ): Promise<Standing> {
    if (events.every(({ id }) => id <= before.progress.lastId)) return before
    await pause(systemClock(), headStartMs, signal)
    if (signal.aborted) throw abortedError(signal)
    const standing = await this.#model.standingSince(before.progress)
    this.#reporter.applied(standing.progress.lastId)
    this.#hold.applied(standing.progress.lastId)
    return standing
  }

  #batches(options: ReadOptions): AsyncIterable<LogEvent[]> {
    const { topics, match } = this.#source
    // `Continuity` looks for gaps, and knows which of them matter.
    return this.#log.read(topics, { ...options, match, skipTrimmed: true }).batches()
  }

  /** Over several topics, false for dead letters of events among them. */
  readonly #shouldApply = (event: LogEvent): boolean => !isCopyWithin(this.#selector, event)

  /** Runs `work` until `close` is called or the caller's signal fires, which fires its signal. */
  async #call(
    options: ProjectionRunOptions,
    work: (signal: AbortSignal) => Promise<void>,
  ): Promise<void> {
    checkSignal(options.signal)
    if (this.#closing.signal.aborted) throw closedError(this.#options.store.name)
    const { signal, stop } = firstAborted([this.#closing.signal, options.signal])
    const call = work(signal).finally(stop)
    this.#calls.add(call)
    try {
      await call
    } finally {
      this.#calls.delete(call)
    }
  }
}

function closedError(name: string): GoetheError {
  return new GoetheError(
    'GOETHE_CLOSED',
    `Projection '${name}' is closed; create a new Projection to continue`,
  )
}
