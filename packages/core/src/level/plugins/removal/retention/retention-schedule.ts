/**
 * Enforces retention periodically: trims the oldest events that exceed a limit. A *run* is one pass over all topics
 * with a retention, and a *visit* is its work on one topic. Ages count in the *retention time*, which stays behind the
 * wall clock while the log does not trust that clock.
 *
 * "Held" has two meanings here. `heldBy`, `longHeld` and `#noteHold` concern the hold of a cursor. `isHeld`, `held` and
 * `heldMs` say that the distrusted clock keeps events. An `effect` of 'edit' notes a trim in the log's history. An
 * *early retention* belongs to a topic that has no events yet.
 */
import type { Retention, TrimResult } from '../../../../contract/api/topic-api.js'
import { type Clock, elapsedMsOf } from '../../../../contract/clock.js'
import { expiryRunMs } from '../../../../contract/tuning.js'
import {
  boundedHoldMs,
  closingRetentionMs,
  ownScheduleMsMin,
  queueBytesPerPayload,
} from '../../../../contract/limits.js'
import { isGoetheError } from '../../../../contract/errors.js'
import { deadLetterTopics } from '../../../store/erasure-records.js'
import { retentionTimeOperation } from '../../../store/meta.js'
import { type ByteSearch, beyondRetention, keptBounds } from '../trim/retention-bounds.js'
import { type RetainedEvent, isTooOld } from '../../../../contract/removal/age-bounds.js'
import type { RetentionTime } from '../../../../contract/removal/retention-time.js'
import {
  heldTopicsMax,
  isSameDay,
  longHeldBefore,
} from '../../../../contract/removal/unmoved-holds.js'
import { reading } from '../../../store/stored-entry.js'
import { decodeTopicRecord, isSameRetention } from '../../../../contract/format/topic-record.js'
import type { Effect } from '../../../history/span-writer.js'
import { DailyExpiry } from './daily-expiry.js'
import { isLetterTopic } from '../../../../contract/arguments/letter-names.js'
import { letterTopicOf } from '../../../../contract/consumer/letter-topic.js'
import { isFollowing } from '../trim/following-letters.js'
import { expireLetters } from '../trim/letter-expiry.js'
import { trimTopic } from '../trim/trim.js'
import type { UpgradeDay } from './upgrade-day.js'
import { BackgroundJob } from '../../background-job.js'
import type { RemovalContext } from '../trim/trim-queue.js'
import type { TopicState } from '../../../state/topic-state.js'
import { retentionTopicsMax } from '../tuning.js'
import { hasEventThrough } from '../trim-holds.js'

interface RetentionListener {
  trim(topic: string, result: TrimResult): void
  /**
   * Called when retention keeps events because it does not trust the clock, which is this far
   * ahead.
   */
  held(clockAheadMs: number): void
  /** Called once a day for a topic in which a hold has kept an event for long. */
  longHeld(topic: string, now: bigint): Promise<void>
  /** Called after each regular run of a log with a retention. Neither the next run nor `close` waits for it. */
  ran(): Promise<void>
  error(error: unknown): void
}

interface RetentionContext extends RemovalContext {
  /** True during an import and after an incomplete one. The cursors that hold events come last. */
  isImporting(): boolean
  /** True while the log has no other events than those that an import gave it. */
  isRestored(): boolean
  readonly upgradeDay: UpgradeDay
}

/** What the last run has found in a topic. */
interface Visit {
  /** True if the topic was within its retention. The next runs leave it out, until `young` is too old. */
  isWithin: boolean
  /** The topic's first event, if the retention has an age that this event has not reached. */
  young?: RetainedEvent | undefined
}

/** Periodically trims the topics of a log to their retention. */
export class RetentionSchedule {
  readonly #context: RetentionContext
  readonly #time: RetentionTime
  readonly #expiry: DailyExpiry
  readonly #job: BackgroundJob
  readonly #clock: Clock
  readonly #intervalMs: number
  readonly #on: RetentionListener
  /** Topics with a retention. The set has all of them once the schedule has looked for them. */
  readonly #topics = new Set<string>()
  /** An append or another retention deletes the visit of its topic. */
  readonly #visits = new Map<string, Visit>()
  /** The topics that `longHeld` has got on the day of this time. */
  #longHeld = { at: 0n, topics: new Set<string>() }
  /** The topics with dead letters. The first trim of a run looks for them. */
  #letterTopics: Promise<ReadonlySet<string>> | undefined
  /** The default dead-letter topics whose first letter may have lost its original. Only these get a visit. */
  readonly #dueLetters = new Set<string>()
  #hasLoadedTopics = false
  #hasRun = false
  /** The calls of `enforce` in flight. */
  #enforcing = 0
  #isClosed = false
  /** The run of `runIfNeverRun`. */
  #lastRun: Promise<void> | undefined
  /** Defined during that run, which only its time limit stops. */
  #isOverdue: boolean | undefined
  /** Only one run is in progress at a time. */
  #running: Promise<void> | undefined
  /**
   * Milliseconds by which the clock is ahead while retention keeps events because of that;
   * otherwise 0.
   */
  #heldMs = 0

  constructor(
    context: RetentionContext,
    time: RetentionTime,
    clock: Clock,
    intervalMs: number,
    on: RetentionListener,
  ) {
    this.#context = context
    this.#time = time
    this.#expiry = new DailyExpiry(context, time)
    this.#clock = clock
    const { committer } = context
    this.#job = new BackgroundJob({ clock, committer, onError: on.error }, async () => {
      // The next import would drop the edits of a standby, and so end the standby's own incremental backups.
      await this.#run(context.isRestored() ? undefined : 'edit').catch(on.error)
      if (this.#topics.size > 0) on.ran().catch(on.error)
      this.start()
    })
    this.#intervalMs = intervalMs
    this.#on = on
  }

  /**
   * How many milliseconds the clock is ahead of the retention time, while retention keeps events
   * because of that; 0 otherwise.
   */
  get heldMs(): number {
    return this.#heldMs
  }

  /** Starts to trim periodically, after a whole interval. */
  start(): void {
    this.#job.cancel()
    this.#job.beginIn(this.#intervalMs)
  }

  /** Records that a topic got a retention or lost it. */
  note(topic: string, retention: Retention | null): void {
    if (retention === null) this.#topics.delete(topic)
    else this.#topics.add(topic)
    this.#visits.delete(topic)
    this.#expiry.noteRetention(topic, retention)
  }

  /** Call this after a deletion. The program may have set a new retention since its write. */
  async noteDeletion(topic: string): Promise<void> {
    const { states, earlyRetentions } = this.#context
    const hadRetention = this.#topics.delete(topic)
    this.#visits.delete(topic)
    if (!hadRetention) return
    if (earlyRetentions.byTopic.has(topic) || (await states.load(topic)).record?.retention)
      this.#topics.add(topic)
  }

  /** Call this after a program has trimmed or deleted a topic. `before` is the time of a trim by time. */
  async expireLettersOf(source: string, before?: bigint): Promise<void> {
    const holdBoundId = this.#context.holdBoundId()
    const expiry = { before, holdBoundId, effect: 'edit', ...this.#letterListener } as const
    await expireLetters(this.#context, letterTopicOf(source), expiry)
  }

  /** False if appends need not call `noteAppend`. */
  get watchesAppends(): boolean {
    return this.#visits.size > 0
  }

  noteAppend(topic: string): void {
    this.#visits.delete(topic)
  }

  /**
   * Runs an import after the current run. The next run waits a whole interval, because another import may follow,
   * with a longer retention or a hold.
   */
  async around<Result>(runImport: () => Promise<Result>): Promise<Result> {
    if (this.#running !== undefined) await this.#running.catch(() => undefined)
    try {
      return await runImport()
    } finally {
      this.#topics.clear()
      this.#visits.clear()
      this.#hasLoadedTopics = false
      if (this.#job.isPlanned) this.start()
    }
  }

  /**
   * Trims every topic to its retention now. A run in progress may have passed a topic already, so the callers that find one
   * share the next run.
   */
  async enforce(effect: Effect): Promise<void> {
    // The caller of that run gets its error.
    if (this.#running !== undefined) await this.#running.catch(() => undefined)
    this.#enforcing++
    await this.#run(effect).finally(() => this.#enforcing--)
  }

  /** Stops the schedule; resolves when the current run has ended. */
  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.allSettled([this.#job.close(), this.#running])
  }

  /**
   * Runs once after `close` or before the exit, for a process that has not lived until its first run. A run at the opening could come before
   * the program has set its holds, or a longer retention. Never rejects.
   */
  async runIfNeverRun(): Promise<void> {
    if (!this.#hasRun && this.#intervalMs <= ownScheduleMsMin && !this.#context.isRestored())
      this.#lastRun ??= this.#runBriefly()
    await this.#lastRun
  }

  async #runBriefly(): Promise<void> {
    this.#isOverdue = false
    const cancel = this.#clock.setTimer(() => (this.#isOverdue = true), closingRetentionMs)
    await this.#run('edit').catch((error: unknown) => {
      // The program may have closed the store before the log.
      if (!isGoetheError(error, 'GOETHE_CLOSED')) this.#on.error(error)
    })
    cancel()
    this.#isOverdue = undefined
  }

  get #isStopped(): boolean {
    return this.#isOverdue ?? this.#isClosed
  }

  /** Begins a run, or joins the one in progress. */
  #run(effect: Effect | undefined): Promise<void> {
    this.#running ??= this.#enforce(effect).finally(() => {
      this.#running = undefined
    })
    return this.#running
  }

  async #enforce(effect: Effect | undefined): Promise<void> {
    if (this.#isInterrupted) return
    this.#hasRun = true
    this.#letterTopics = undefined
    if (!this.#hasLoadedTopics) await this.#loadTopics()
    this.#time.arrived(this.#context.lastId())
    const isHeld = await this.#visitAll(effect).finally(() => this.#visitLetters(effect))
    if (this.#isInterrupted) return
    const wasHeld = this.#heldMs > 0
    this.#heldMs = isHeld ? this.#time.aheadMs : 0
    if (isHeld && !wasHeld) this.#on.held(this.#heldMs)
    await this.#storeTime()
    // For a day after an upgrade from 0.14, late events keep their former age. This names the topics that will then
    // lose some.
    await this.#context.upgradeDay.warnOnce(this.#topics, () => this.#isInterrupted)
    // A standby gets the redactions of its source, and its own would keep the next backup out.
    if (!this.#context.isRestored()) await this.#redactExpired()
  }

  #redactExpired(): Promise<void> {
    const elapsedMs = elapsedMsOf(this.#clock)
    const endMs = elapsedMs() + expiryRunMs
    const isOver = (): boolean => this.#enforcing === 0 && elapsedMs() > endMs
    return this.#expiry.run(this.#topics, () => this.#isInterrupted || isOver())
  }

  get #isEnding(): boolean {
    return this.#isClosed || this.#isOverdue !== undefined
  }

  get #isInterrupted(): boolean {
    return this.#isStopped || this.#context.isImporting()
  }

  /**
   * Visits many topics at a time, so that their trims share steps. Resolves with whether an untrusted clock has kept events.
   * If a topic fails, it rejects after the others.
   */
  async #visitAll(effect: Effect | undefined): Promise<boolean> {
    const topics = this.#topics.values()
    const errors: unknown[] = []
    let isHeld = false
    const visitNext = async (): Promise<void> => {
      for (const topic of topics) {
        if (this.#isInterrupted) return
        if (this.#isWithinRetention(topic)) continue
        if (await this.#visit(topic, effect).catch((error: unknown) => void errors.push(error)))
          isHeld = true
      }
    }
    await Promise.all(Array.from({ length: retentionTopicsMax }, visitNext))
    if (errors.length > 0) throw errors[0]
    return isHeld
  }

  readonly #letterListener = {
    onTrim: (topic: string, result: TrimResult): void => this.#on.trim(topic, result),
    onWaiting: (topic: string): void => void this.#dueLetters.add(topic),
  }

  async #visitLetters(effect: Effect | undefined): Promise<void> {
    const time = this.#time
    const holdBoundId = time.idOfAge(boundedHoldMs)
    const expiry = { time, holdBoundId, effect, ...this.#letterListener }
    for (const topic of Array.from(this.#dueLetters)) {
      if (this.#isInterrupted) return
      this.#dueLetters.delete(topic)
      await expireLetters(this.#context, topic, expiry).catch((error: unknown) => {
        this.#dueLetters.add(topic)
        throw error
      })
    }
  }

  async #visit(topic: string, effect: Effect | undefined): Promise<boolean> {
    const { rewrites, states } = this.#context
    const visit: Visit = { isWithin: false }
    this.#visits.set(topic, visit)
    // The letters of such a topic go with their original events, whatever its retention says.
    if (isLetterTopic(topic) && (await isFollowing(this.#context, topic))) {
      visit.isWithin = true
      this.#dueLetters.add(topic)
      return false
    }
    let retention: Retention | null = null
    // During a trim, the state may still count blocks that are gone. Later ones would go in their place.
    const search = (unfinished?: ByteSearch) =>
      rewrites.search(async (turn) => {
        const state = await states.load(topic)
        retention = state.record?.retention ?? null
        return beyondRetention(this.#context, state, retention, this.#time, turn, unfinished)
      })
    let beyond = await search()
    while (beyond.unfinished !== undefined) {
      if (this.#isInterrupted) return false
      beyond = await search(beyond.unfinished)
    }
    visit.isWithin = beyond.throughId === undefined
    visit.young = beyond.young
    if (beyond.throughId === undefined) return beyond.isHeld
    // The program may loosen the retention while the trim waits.
    const isWanted = ({ record }: TopicState): boolean =>
      !this.#isInterrupted && isSameRetention(record?.retention ?? null, retention)
    const { throughId, byBytes } = beyond
    this.#letterTopics ??= deadLetterTopics(this.#context.store, this.#context.scans)
    const letterTopics = await this.#letterTopics
    if (letterTopics.has(letterTopicOf(topic))) this.#dueLetters.add(letterTopicOf(topic))
    const hasLetters = letterTopics.has(topic)
    const result = await trimTopic(this.#context, topic, throughId, effect, hasLetters, {
      isWanted,
      // Releases up to 0.13 had no run at the closing, so the consumers that they have stored may lack a hold.
      sparesUndecided: this.#isEnding,
      ...keptBounds(this.#time, byBytes),
    })
    if (result.count > 0) this.#on.trim(topic, result)
    if (result.heldBy !== undefined && !this.#isEnding) await this.#noteHold(topic)
    // With `isPart`, the search has stopped early, and more events may be too old.
    const goesOn = beyond.isPart && result.count > 0 && result.heldBy === undefined
    return goesOn && !this.#isInterrupted ? await this.#visit(topic, effect) : beyond.isHeld
  }

  async #noteHold(topic: string): Promise<void> {
    const now = this.#time.now()
    if (!isSameDay(this.#longHeld.at, now)) this.#longHeld = { at: now, topics: new Set() }
    const { topics } = this.#longHeld
    if (topics.has(topic) || topics.size >= heldTopicsMax) return
    if (!(await hasEventThrough(this.#context, topic, longHeldBefore(now)))) return
    topics.add(topic)
    await this.#on.longHeld(topic, now)
  }

  #isWithinRetention(topic: string): boolean {
    const visit = this.#visits.get(topic)
    if (visit?.isWithin !== true) return false
    const [{ young }, time] = [visit, this.#time]
    return young === undefined || !isTooOld(young, time.boundsOfAge(young.ageMs), time.aheadMs)
  }

  /**
   * Stores the retention time, so that after a restart the log still knows when events arrived, and
   * still does not trust a wrong clock.
   */
  async #storeTime(): Promise<void> {
    const { store, committer, upgradeDay } = this.#context
    const operations = upgradeDay.operations()
    const time = this.#topics.size > 0 ? this.#time.takeChange() : undefined
    if (time !== undefined) operations.push(retentionTimeOperation(store, time))
    if (operations.length === 0) return
    await committer.commit({ parts: [], bytes: queueBytesPerPayload, operations: () => operations })
    upgradeDay.noteStored()
  }

  async #loadTopics(): Promise<void> {
    for (const topic of this.#context.earlyRetentions.byTopic.keys()) this.#topics.add(topic)
    const { topics } = this.#context.store.keyspaces
    for await (const [key, value] of this.#context.store.scan(topics.range())) {
      if (this.#isStopped) return
      const topic = topics.text(key)
      const { retention } = reading('topics', key, topic, () => decodeTopicRecord(value))
      if (retention !== null) this.#topics.add(topic)
      if (isLetterTopic(topic)) this.#dueLetters.add(topic)
    }
    this.#hasLoadedTopics = true
  }
}
