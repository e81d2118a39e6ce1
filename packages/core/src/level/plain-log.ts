/**
 * The plain log on an abstract-level store: it appends, reads and seeks events, and keeps cursors. `api.ts` in the
 * contract says what each method promises.
 *
 * It knows nothing of consumers, schedules, retention or backups. `EventLog` attaches those as plugins. Only that class
 * opens a store and constructs this one, because a stored retention or schedule must never be ignored.
 */
import type { EventLogApi } from '../contract/api/api.js'
import type {
  AppendAllOptions,
  AppendConditions,
  AppendEntry,
  AppendOptions,
  NewEvent,
  Payload,
  Receipt,
} from '../contract/api/append-api.js'
import type { AbortSignalLike } from '../contract/api/abort-signal.js'
import type { HistoryOptions, HistoryResult } from '../contract/api/history-api.js'
import type { LogEvent } from '../contract/api/log-event.js'
import type {
  ConsistencyOptions,
  EventReader,
  PositionInput,
  ReadOptions,
  ReadTopics,
  SeekOptions,
  TopicSelector,
} from '../contract/api/read-api.js'
import type {
  HistogramBucket,
  HistogramOptions,
  TopicDescription,
  TopicsOptions,
} from '../contract/api/topic-api.js'
import type { AppendPart } from '../contract/append/append-part.js'
import { comparedReceipts, needsComparison } from '../contract/append/reused-sequence.js'
import { StarConditions } from '../contract/append/star-conditions.js'
import { checkSignal } from '../contract/arguments/arguments.js'
import { checkConsistencyOptions } from '../contract/arguments/consistency.js'
import { checkHistory } from '../contract/arguments/history-options.js'
import { nameBytes } from '../contract/arguments/names.js'
import { checkTopics } from '../contract/arguments/topics-options.js'
import { dateOf } from '../contract/clock.js'
import type { OwnCursorOptions } from '../contract/cursor/cursor-options.js'
import { type CursorOwner, cursorOwner } from '../contract/cursor/cursor-owner.js'
import { DeclaredHolds } from '../contract/cursor/declared-holds.js'
import type { BlockRange } from '../contract/format/block-range.js'
import { afterStarCheck, starCheckOf, withLookUpCheck } from '../contract/read/star-topics.js'
import { wholeTopicList } from '../contract/read/whole-lists.js'
import { TimeReads } from '../contract/time/time-reads.js'
import { Work, type WorkOptions } from './append/work.js'
import type { CursorContext } from './cursor/cursor-context.js'
import { Cursor } from './cursor/cursor.js'
import { storeHold } from './cursor/store-hold.js'
import { Hooks } from './hooks.js'
import { createCursorContext } from './log-cursors.js'
import type { LogEmitter } from './log-events.js'
import { LogLifecycle } from './log-lifecycle.js'
import { type LogReading, createReading } from './log-reading.js'
import { type LogState, createState } from './log-state.js'
import { type LogWriting, createWriting } from './log-writing.js'
import type { OpenedLog } from './open-log.js'
import type { CheckedOptions } from './options.js'
import { topicNames } from './read/topic-catalog.js'
import { deletedTopics } from './store/deletion-notes.js'

type Payloads = Payload | NewEvent | readonly (Payload | NewEvent)[]

export class PlainLog {
  /** The log that users hold. What is known or warned of once for each log belongs to this object. */
  readonly owner: EventLogApi
  readonly emitter: LogEmitter
  readonly hooks = new Hooks()
  readonly state: LogState
  readonly writing: LogWriting
  /**
   * Reads by time are in `byTime`. Its `byId`, from `id-reads.ts`, passes the other reads and seeks on to `readers`.
   */
  readonly reading: LogReading
  readonly cursorContext: CursorContext
  readonly cursorOwner: CursorOwner
  readonly holds = new DeclaredHolds((...given) => this.#storeHold(...given))
  readonly lifecycle: LogLifecycle
  readonly #stars: StarConditions
  readonly #reads: TimeReads<BlockRange>

  /** Does not read from the store; `lifecycle.begin` does. */
  constructor(owner: EventLogApi, emitter: LogEmitter, opened: OpenedLog, options: CheckedOptions) {
    const { hooks } = this
    const { meta } = opened
    this.owner = owner
    this.emitter = emitter
    this.state = createState(opened, options, hooks)
    this.writing = createWriting(this.state, {
      options,
      imported: meta.import,
      hooks,
      emitter,
      findConflict: (conflict) => this.reading.readers.firstConflict(conflict),
      completenessOf: (topics) => this.reading.removals.completenessOf(topics, this.state),
      onFailure: (error) => {
        this.lifecycle.endWaits(this.writing.committer.failure!)
        emitter.reportError(error)
      },
    })
    this.reading = createReading(this.state, this.writing, { owner, meta, options, hooks })
    this.cursorContext = createCursorContext(this.state, this.writing, this.reading)
    this.cursorOwner = cursorOwner(owner, options.clock)
    this.lifecycle = new LogLifecycle(this.state, this.writing, this.reading, () => {
      this.cursorOwner.starts.close()
      emitter.emit('close')
    })
    this.#stars = new StarConditions(owner)
    this.#reads = new TimeReads(owner, this.reading.byTime)
  }

  append(topic: string, payloads: Payloads, options?: AppendOptions): Promise<Receipt> {
    // A condition on a name such as 'order-*' is probably a mistake, which takes a look at the topics to tell.
    const patterns = this.#stars.ofAppend(topic, options)
    if (patterns === undefined) return this.#append(topic, payloads, options)
    return this.#stars.inTurn(patterns, () => this.#append(topic, payloads, options))
  }

  /**
   * Not an async function, which would cost two more promises for each append. The checks run outside the promise's
   * function, whose frames would push the program's own call out of an error's stack.
   */
  #append(topic: string, payloads: Payloads, options?: AppendOptions): Promise<Receipt> {
    try {
      const { validator, access } = this.writing
      const part = validator.part(topic, payloads, options as AppendConditions | undefined)
      const signal = options?.signal
      if (signal !== undefined) checkSignal(signal)
      const parts = [part]
      const refusal = access.refusal() ?? validator.refusal(parts)
      if (refusal !== undefined) throw refusal
      const bytes = validator.queueBytes(part)
      const isSimple = signal === undefined && part.changes === undefined
      return this.#submit(parts, bytes, isSimple ? undefined : this.#workOf(parts, bytes, signal))
    } catch (error) {
      return Promise.reject(error as Error)
    }
  }

  #submit(
    parts: readonly AppendPart[],
    bytes: number,
    work: WorkOptions | undefined,
  ): Promise<Receipt> {
    return new Promise<Receipt>((resolve) => {
      // The committer ends the work with the receipts, or with a promise that rejects.
      const end = (outcome: Receipt[] | Promise<never>): void => {
        if (!Array.isArray(outcome)) resolve(outcome)
        else if (!needsComparison(parts, outcome)) resolve(outcome[0]!)
        else
          resolve(this.lifecycle.appends.add(this.#compared(parts, outcome)).then(([one]) => one!))
      }
      this.writing.committer.submit(new Work(parts, bytes, work, end))
    })
  }

  appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]> {
    const patterns = this.#stars.ofEntries(entries)
    if (patterns === undefined) return this.#appendAll(entries, options)
    return this.#stars.inTurn(patterns, () => this.#appendAll(entries, options))
  }

  async #appendAll(
    entries: readonly AppendEntry[],
    options?: AppendAllOptions,
  ): Promise<Receipt[]> {
    checkSignal(options?.signal)
    const { validator, access, committer } = this.writing
    const parts = validator.parts(entries, options)
    const refusal = access.refusal() ?? validator.refusal(parts)
    if (refusal !== undefined) throw refusal
    const bytes = parts.reduce((sum, part) => sum + validator.queueBytes(part), 0)
    const call = committer.commit(this.#workOf(parts, bytes, options?.signal))
    if (parts[0]!.producer === undefined) return await call
    return await this.lifecycle.appends.add(
      call.then((all) => (needsComparison(parts, all) ? this.#compared(parts, all) : all)),
    )
  }

  #workOf(
    parts: readonly AppendPart[],
    bytes: number,
    signal: AbortSignalLike | undefined,
  ): WorkOptions {
    const work = { parts, bytes, signal }
    if (parts.some(({ changes }) => changes !== undefined)) this.hooks.scheduling.run(work)
    return work
  }

  /** A producer has used a sequence again. That counts as a retry only if the stored events are the same. */
  #compared(parts: readonly AppendPart[], receipts: Receipt[]): Promise<Receipt[]> {
    return comparedReceipts(parts, receipts, (one) => this.reading.readers.ofReceipt(one).batches())
  }

  read(topics: ReadTopics, options: ReadOptions): EventReader {
    return this.#reads.read(topics, options)
  }

  seek(
    topics: ReadTopics,
    position: PositionInput,
    options: SeekOptions,
  ): Promise<LogEvent | undefined> {
    // If the seek finds nothing, the check rejects a name such as 'order-*' that was meant as a pattern.
    return withLookUpCheck(this.owner, topics, this.#seek(topics, position, options), 'lists')
  }

  /** Turns a wrong argument into a rejection. */
  async #seek(
    topics: ReadTopics,
    position: PositionInput,
    options: SeekOptions,
  ): Promise<LogEvent | undefined> {
    return this.#reads.seek(topics, position, options)
  }

  histogram(topics: TopicSelector, options: HistogramOptions): Promise<HistogramBucket[]> {
    return withLookUpCheck(this.owner, topics, this.#reads.histogram(topics, options))
  }

  cursor(topics: ReadTopics, consumer: string, options?: OwnCursorOptions): Cursor {
    this.writing.access.assertOpen()
    return new Cursor(this.cursorContext, this.holds, this.cursorOwner, topics, consumer, options)
  }

  setHold(topics: ReadTopics, consumer: string, hold: boolean): Promise<boolean> {
    const check = hold ? starCheckOf(this.owner, topics) : undefined
    return afterStarCheck(check, () =>
      this.holds.after(() => this.#storeHold(topics, consumer, hold)),
    )
  }

  #storeHold(topics: ReadTopics, consumer: string, hold: boolean): Promise<boolean> {
    const { owner, cursorContext } = this
    return this.writing.access.edit(() => storeHold(owner, cursorContext, topics, consumer, hold))
  }

  topics(options?: TopicsOptions): Promise<string[]> {
    return wholeTopicList(this.owner, options, (page) => this.#pageOfTopics(page))
  }

  async #pageOfTopics(options: TopicsOptions = {}): Promise<string[]> {
    this.writing.access.assertOpen()
    const { store } = this.state
    const { prefix, after, limit, trimmedAfter, deletedAfter } = checkTopics(options)
    if (deletedAfter !== undefined) return deletedTopics(store, deletedAfter, prefix, after, limit)
    if (trimmedAfter === undefined) return topicNames(store, prefix, after, limit)
    return this.reading.trimmedTopics.names(trimmedAfter, prefix, after, limit)
  }

  /** What the store has recorded of a topic. */
  async describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription> {
    this.writing.access.assertOpen()
    nameBytes('topic', topic)
    if (checkConsistencyOptions(options) === 'linearizable') await this.state.store.confirm()
    return await this.reading.descriptions.describe(topic)
  }

  async history(options?: HistoryOptions): Promise<HistoryResult> {
    this.writing.access.assertOpen()
    const { history, removalTime } = this.state
    const checked = checkHistory(options)
    const result =
      checked.of === undefined
        ? await history.describe(checked)
        : {
            removals: await this.reading.removals.versionOf(checked.of, this.state),
            ...(await history.describe(checked)),
          }
    return options?.now ? { nowMs: dateOf(removalTime.now()).getTime(), ...result } : result
  }

  close(): Promise<void> {
    this.holds.flush()
    this.cursorOwner.starts.close()
    return this.#stars.closeInTurn(() => this.lifecycle.close())
  }
}
