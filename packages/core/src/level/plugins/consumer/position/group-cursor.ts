/**
 * The cursor of a consumer group. The group takes it over once and then moves it with its progress.
 * One change stores many acknowledgements: those that arrive during a commit go with the next one.
 * If somebody else moves the cursor, this object ends and the group takes over the cursor again
 * with a new one.
 *
 * A *group* is the log's object for all workers of one consumer, which are its *instances*. A *task* is an event that
 * the consumer has to handle, and it is *settled* once it is acknowledged or given up. `#wanted` has the workers'
 * queries. `#earlyStarts` knows the jobs that may begin before their attempts are stored.
 *
 * A write is 'synced', 'lazy' (it has no acks and skips its fsync), or 'deferred' (it has acks, for which a later write
 * is synced). `cursors.importEnd` is defined while an import runs, during which no cursor may change.
 */
import { AckSyncs, type WriteKind } from './ack-syncs.js'
import { EarlyStarts } from './early-starts.js'
import type { AppendPart } from '../../../../contract/append/append-part.js'
import type { EventReference } from '../../../../contract/api/cursor-api.js'
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { Clock } from '../../../../contract/clock.js'
import type { CursorTopics } from '../../../../contract/arguments/cursor-topics.js'
import type { Placement } from '../../../cursor/cursor-placement.js'
import type { CursorRecord, StoredHold } from '../../../../contract/format/cursor-record.js'
import { fencedError } from '../../../../contract/cursor/cursor-errors.js'
import { checkSession } from '../../../cursor/cursor-session.js'
import type { EndedDelays, GivenBack } from '../../../cursor/cursor-news.js'
import type { CursorStore } from '../../../cursor/cursor-store.js'
import { hasNoPosition } from '../../../cursor/same-name-cursors.js'
import { isGoetheError } from '../../../../contract/errors.js'
import { finishedTest, inheritedAfter } from '../../../../contract/format/inherited-work.js'
import type { GroupInstance } from '../group-instance.js'
import type { Heir } from './inheritance.js'
import { passedStoreMs } from '../tuning.js'
import { LogProgress } from '../progress/log-progress.js'
import { type CheckedPosition, withEnd } from '../../../../contract/arguments/position.js'
import type { Progress, Task, TaskProgress } from '../progress/progress.js'
import { ReplayProgress } from '../progress/replay-progress.js'
import { TopicProgress } from '../progress/topic-progress.js'
import type { WantedEvents } from '../queries/wanted-events.js'
import { changedHold } from '../../../../contract/cursor/hold-option.js'
import { lostEventsWarning } from '../../../../contract/consumer/consumer-warnings.js'

export interface GroupCursorContext {
  clock: Clock
  /** The monotonic time of the clock. */
  elapsedMs(): number
  lastId(): bigint
  cursors: Pick<CursorStore, 'read' | 'change' | 'inTurn' | 'listen'> &
    Partial<Pick<CursorStore, 'importEnd' | 'waitsForDisk' | 'written'>>
  /** Writes the first cursor of a consumer that has no stored position. */
  placeCursor(
    topics: CursorTopics,
    consumer: string,
    position: CheckedPosition,
    placement: Placement,
  ): Promise<CursorRecord>
  /** Continues from the cursors that the consumer's name had with other topics, if there are any. */
  inherit(heir: Omit<Heir, 'isOver'>): Promise<void>
}

/** An event that becomes a dead letter, and the append that writes the letter. */
interface GivenUp {
  readonly task: Task
  readonly letter: AppendPart
}

export class GroupCursor {
  /** Undefined until the takeover has read the record, or the consumer is paused or resumed. */
  isPaused: boolean | undefined
  readonly #context: GroupCursorContext
  readonly #topics: CursorTopics
  readonly #consumer: string
  readonly #instances: Iterable<GroupInstance>
  readonly #wanted: WantedEvents
  readonly #onWorkers: (stored: number | undefined) => void
  readonly #onFailure: (error: unknown) => void
  /** The fencing token, which each takeover raises. Undefined before the takeover. */
  #session: number | undefined
  #progress: Progress
  #replays = new ReplayProgress()
  #earlyStarts = new EarlyStarts()
  /** Tells whether the consumer has finished an event while it had other topics. */
  #isInherited: ReturnType<typeof finishedTest>
  /** Dead letters that went back before the group has taken over the cursor. */
  readonly #given: GivenBack[] = []
  /** The same for the delays that `retryNow` has ended. */
  readonly #ended: EndedDelays[] = []
  #storing: Promise<void> | undefined
  #lastWrite: Promise<void> | undefined
  /** Resolves when the acknowledgements of the next change are synced. */
  #acks: Promise<void> | undefined
  readonly #syncs: AckSyncs
  #lastKind: WriteKind | undefined
  /** True if `store` has asked for the next change. */
  #mustSync = false
  #isClaimed = false
  #isOver = false
  /** Cancels the timer that stores events which were passed. */
  #stopTimer: (() => void) | undefined

  /**
   * `instances` are the instances whose acknowledgements the cursor stores; `onFailure` gets the
   * error if that fails. `onWorkers` gets the stored number of workers after the takeover.
   */
  constructor(
    context: GroupCursorContext,
    topics: CursorTopics,
    consumer: string,
    instances: Iterable<GroupInstance>,
    wanted: WantedEvents,
    onWorkers: (stored: number | undefined) => void,
    onFailure: (error: unknown) => void,
  ) {
    this.#context = context
    this.#topics = topics
    this.#consumer = consumer
    this.#instances = instances
    this.#wanted = wanted
    this.#onWorkers = onWorkers
    this.#onFailure = onFailure
    this.#progress = this.#newProgress()
    this.#syncs = new AckSyncs({
      waitsForDisk: context.cursors.waitsForDisk === true,
      elapsedMs: () => context.elapsedMs(),
      sync: () => this.store(),
      recover: async (error) => {
        if (!isGoetheError(error, 'GOETHE_FENCED')) throw error
        // The write that moves, takes or deletes the cursor is synced, and follows those of the acks.
        await context.cursors.written?.()
      },
    })
  }

  /** True once the group has taken over the cursor. */
  get isOwned(): boolean {
    return this.#session !== undefined
  }

  /** True once the group has begun to take over the cursor. Consumers that would inherit from it then wait. */
  get isClaimed(): boolean {
    return this.#isClaimed
  }

  /** True if the cursor was moved, so that events read from it no longer count. */
  get isOver(): boolean {
    return this.#isOver
  }

  /** The group's progress since it took over the cursor. */
  get progress(): Progress {
    return this.#progress
  }

  /** The progress that has the task: that of the topics, or that of the dead letters. */
  progressOf(task: Task): TaskProgress {
    return ReplayProgress.isReplay(task) ? this.#replays : this.#progress
  }

  get earlyStarts(): EarlyStarts {
    return this.#earlyStarts
  }

  /** The dead letters that the consumer has to handle again. */
  get replays(): ReplayProgress {
    return this.#replays
  }

  /**
   * Adds dead letters that go back to the consumer, when the cursor's record gets them: from then on,
   * this object knows better than the record which of them are handled.
   */
  give(given: GivenBack): void {
    if (this.isOwned) this.#replays.give(given)
    else this.#given.push(given)
  }

  /** Ends the same delays as a change of the record, so that the next write does not bring them back. */
  endDelays(ended: EndedDelays): void {
    const { letterTopic, events } = ended
    const nowMs = this.#context.elapsedMs()
    if (!this.isOwned) this.#ended.push(ended)
    else if (letterTopic === undefined) this.#progress.endDelays(events, nowMs)
    else this.#replays.endDelays(letterTopic, events, nowMs)
  }

  /** The change that is waiting to be stored, if any. */
  get storing(): Promise<void> | undefined {
    return this.#storing
  }

  /** Resolves when the last change that was asked for is stored, and its acknowledgements are synced. */
  get lastWrite(): Promise<void> | undefined {
    return this.#lastWrite?.then(() => this.#syncs.synced)
  }

  /** True if acknowledgements wait for a sync. Whoever ends this object must then call `store` first. */
  get owesSync(): boolean {
    return this.#syncs.owesSync
  }

  /**
   * Takes over the cursor, at `from` if nothing is stored. Resolves with the record to continue
   * from.
   */
  async takeOver(from: CheckedPosition): Promise<CursorRecord> {
    const { cursors, lastId } = this.#context
    for (;;) {
      // The events that arrive during the takeover come after the end, unless an import brings them.
      const fixesEnd = cursors.importEnd === undefined
      try {
        return await this.#takeOver(fixesEnd ? withEnd(from, lastId()) : from)
      } catch (error) {
        if (!isGoetheError(error, 'GOETHE_IMPORT_INCOMPLETE') || cursors.importEnd === undefined)
          throw error
        await cursors.importEnd
      }
    }
  }

  async #takeOver(from: CheckedPosition): Promise<CursorRecord> {
    const { cursors, clock, placeCursor } = this.#context
    const { name } = this.#topics
    this.#isClaimed = false
    await this.#context.inherit({
      topics: this.#topics,
      consumer: this.#consumer,
      from,
      asks: [...this.#instances].some(({ options }) => options.inheritProgress),
      declines: [...this.#instances].some(({ options }) => options.inheritProgress === false),
      holds: [...this.#instances].some(({ options }) => options.hold === true),
      queries: Array.from(this.#instances, ({ options }) => options.match),
      warn: (message) => this.#warn(message),
      claim: () => void (this.#isClaimed = true),
    })
    const stored = await cursors.read(name, this.#consumer)
    const isNew = stored === undefined || hasNoPosition(stored)
    const record = isNew
      ? await placeCursor(this.#topics, this.#consumer, from, (before, place) => ({
          ...before,
          ...place,
          updatedAt: clock.now(),
          ...this.#owning(before),
        }))
      : await cursors.change(name, this.#consumer, (before) => ({
          ...before,
          ...this.#owning(before),
        }))
    this.#session = record.session
    this.isPaused ??= record.paused === true
    this.#progress = this.#newProgress(record)
    this.#earlyStarts = new EarlyStarts(record.uncountedTo)
    this.#isInherited = finishedTest(record.inherited)
    this.#replays = new ReplayProgress(record.replays, clock.now(), this.#context.elapsedMs())
    for (const given of this.#given.splice(0)) this.#replays.give(given)
    for (const ended of this.#ended.splice(0)) this.endDelays(ended)
    if (!this.#isOver) this.#onWorkers(record.workers)
    this.#wanted.restore(record, this.#progress.aheadId)
    // After a crash, the next group can report that it gives up a query only if the cursor has it.
    if (!this.#wanted.isStoredIn(record)) await this.store()
    if (record.loss?.isReported === false) await this.reportLoss()
    return record
  }

  /**
   * Records that all events up to this one were read and those after the last one do not match.
   */
  pass(last: EventReference): void {
    if (!this.#isOver && this.#progress.pass(last)) this.storeLater()
  }

  /** Stores the progress soon, unless something else is stored before. */
  storeLater(): void {
    const store = (): void => {
      // An error has already ended the group.
      this.storeAttempts().catch(() => undefined)
    }
    this.#stopTimer ??= this.#context.clock.setTimer(store, passedStoreMs, 'background')
  }

  /** True for an event that the consumer has inherited as finished, or that it has read although no query wants it. */
  isSurplus(event: LogEvent): boolean {
    return this.#isInherited?.(event) === true || this.#wanted.isSurplus(event)
  }

  /** True while `storeLater` waits. */
  get hasPassed(): boolean {
    return this.#stopTimer !== undefined
  }

  /** Stores the settled events. Calls share one change until its commit begins. */
  store(): Promise<void> {
    this.#mustSync = true
    return this.storeAttempts()
  }

  /** Like `store`, but the sync may come with a later change; see `ack-syncs.ts`. */
  storeAck(): Promise<void> {
    this.#syncs.noteAck()
    return (this.#acks ??= this.storeAttempts().then(() => this.#syncs.synced))
  }

  /** Like `storeAttempts`, for a job that waits to begin. Not even a power cut may repeat a last attempt. */
  storeStart(isLast: boolean): Promise<void> {
    this.#syncs.noteStart()
    return isLast ? this.store() : this.storeAttempts()
  }

  /**
   * Stores the attempts that have begun. They survive a crash of the process, but not a power
   * failure, unless other changes are stored with them.
   */
  storeAttempts(): Promise<void> {
    this.#storing ??= this.write()
    this.#lastWrite = this.#storing
    return this.#storing
  }

  /** Stores the settled events. An event that is given up is settled only in the write that has its dead letter. */
  write(givenUp?: GivenUp): Promise<void> {
    return this.#syncs.track((decide) => this.#write(decide, givenUp))
  }

  async #write(decide: (mustSync: boolean) => WriteKind, givenUp?: GivenUp): Promise<void> {
    const parts = givenUp === undefined ? [] : [givenUp.letter]
    const { name } = this.#topics
    const acks: [GroupInstance, number][] = []
    let kind: WriteKind | undefined
    let followsDeferred = false
    const change = (record: CursorRecord): CursorRecord => {
      // Events that are settled from here on go with the next commit.
      this.#storing = this.#acks = undefined
      this.#stopTimer?.()
      this.#stopTimer = undefined
      followsDeferred = this.#lastKind === 'deferred'
      kind = this.#lastKind = decide(this.#mustSync || parts.length > 0)
      this.#mustSync = false
      for (const instance of kind === 'synced' ? this.#instances : []) {
        acks.push([instance, instance.nextAcks])
        instance.nextAcks = 0
      }
      if (this.#isOver) throw fencedError(name, this.#consumer, 'moved')
      checkSession(record, this.#session, name, this.#consumer)
      if (givenUp !== undefined) this.progressOf(givenUp.task).settle(givenUp.task)
      if (givenUp !== undefined) this.#wanted.interrupted.settle(givenUp.task)
      const { clock, elapsedMs } = this.#context
      const [now, nowMs] = [clock.now(), elapsedMs()]
      const changed = this.#progress.record(record, now, nowMs)
      changed.queries = this.#wanted.toRecord(changed)
      changed.uncountedTo = this.#earlyStarts.toRecord(changed.id)
      changed.inherited &&= inheritedAfter(changed.inherited, changed.id)
      if (record.replays === undefined) return changed
      return { ...changed, replays: this.#replays.record(now, nowMs) }
    }
    const { cursors } = this.#context
    try {
      // A refused import must not end the group, and one that succeeds moves its cursor.
      while (cursors.importEnd !== undefined) await cursors.importEnd
      const stored = await cursors.change(name, this.#consumer, change, {
        parts,
        isLazy: () => kind !== 'synced',
        // After a deferred write, the history must count this one as a change even if the record stays the same.
        confirmsLazy: () => followsDeferred,
      })
      this.#earlyStarts.noteStored(stored.uncountedTo, this.#context.elapsedMs())
    } catch (error) {
      // A seek in the same write restarts the group, but only once it is stored.
      if (isGoetheError(error, 'GOETHE_FENCED'))
        await cursors.inTurn(name, this.#consumer, undefined, async () => undefined)
      if (!this.#isOver) this.#onFailure(error)
      throw error
    } finally {
      for (const [instance, count] of acks) instance.unstoredAcks -= count
    }
  }

  /** Stores the number of workers and nothing else, so that the history of the log stays as it is. */
  async storeWorkers(count: number): Promise<void> {
    await this.#amend((record) => ({ ...record, workers: count === 0 ? undefined : count }))
  }

  /** Warns the workers of lost events, and stores that, so that no later start warns of them again. */
  async reportLoss(): Promise<void> {
    await this.#amend((record) => {
      const { loss } = record
      if (loss === undefined || [...this.#instances].length === 0) return record
      this.#warn(lostEventsWarning(this.#consumer, this.#topics.name, loss.count))
      return { ...record, loss: { ...loss, isReported: true } }
    })
  }

  end(): void {
    this.#isOver = true
    this.#stopTimer?.()
  }

  /**
   * Changes the record apart from its progress. Before the takeover it does nothing, because the takeover stores the
   * workers and reports a loss itself.
   */
  async #amend(change: (record: CursorRecord) => CursorRecord): Promise<void> {
    if (!this.isOwned) return
    const { name } = this.#topics
    try {
      await this.#context.cursors.change(name, this.#consumer, (record) => {
        checkSession(record, this.#session, name, this.#consumer)
        return change(record)
      })
    } catch (error) {
      // The cursor store notifies the group when another reader moves or takes the cursor.
      if (!this.#isOver && !isGoetheError(error, 'GOETHE_FENCED')) this.#onFailure(error)
    }
  }

  #warn(message: string): void {
    for (const { options } of this.#instances) options.onWarning?.(message)
  }

  /** What a takeover changes. It repeats the option `hold`, because the cursor may be newer than the worker. */
  #owning(before: CursorRecord): StoredHold & Pick<CursorRecord, 'session' | 'queries'> {
    const holds = Array.from(this.#instances, ({ options }) => options.hold)
    const wanted = holds.findLast((hold) => typeof hold === 'boolean') ?? holds.find(Boolean)
    return {
      session: this.#nextSession(before),
      queries: this.#wanted.atTakeover(before),
      ...changedHold(before, wanted),
    }
  }

  /** A group that has ended must not take the cursor from the next one. */
  #nextSession({ session }: CursorRecord): number {
    if (this.#isOver) throw fencedError(this.#topics.name, this.#consumer, 'moved')
    return session + 1
  }

  /** Continues from the stored record. */
  #newProgress(record?: CursorRecord): Progress {
    const { clock, elapsedMs } = this.#context
    const Kind = this.#topics.selector.type === 'topic' ? TopicProgress : LogProgress
    return new Kind(record, clock.now(), elapsedMs())
  }
}
