/**
 * The plugin that removes events: trims, retention, redactions and the deletion of topics. Afterwards it erases their
 * bytes from the files, and frees the space.
 */
import { unlessAborted } from '../../../contract/api/abort-signal.js'
import type { Removal, RemovalPreview } from '../../../contract/api/preview-api.js'
import type { TopicSelector } from '../../../contract/api/read-api.js'
import type {
  DeleteTopicArgument,
  Retention,
  TopicDescription,
  TrimOptions,
  TrimResult,
} from '../../../contract/api/topic-api.js'
import type { RedactOptions, RedactResult } from '../../../contract/api/upkeep-api.js'
import { checkOptions, checkSignal } from '../../../contract/arguments/arguments.js'
import { exactRedact } from '../../../contract/arguments/erasure-options.js'
import { isLetterTopic } from '../../../contract/arguments/letter-names.js'
import { nameBytes } from '../../../contract/arguments/names.js'
import { checkRemoval } from '../../../contract/arguments/removal.js'
import { type OwnTrimOptions, checkRetention } from '../../../contract/arguments/trim-options.js'
import { dateOf } from '../../../contract/clock.js'
import { GoetheError, abortedError, isGoetheError } from '../../../contract/errors.js'
import { isSameRetention } from '../../../contract/format/topic-record.js'
import { starCheckOf } from '../../../contract/read/star-topics.js'
import {
  type DeleteConditions,
  checkDeleteOptions,
  withoutIndex,
} from '../../../contract/removal/delete-conditions.js'
import { reportRemainingRuns } from '../../../contract/removal/remaining-runs.js'
import { previewOf } from '../../../contract/removal/removal-preview.js'
import { withOldestLeft } from '../../../contract/removal/trim-by-time.js'
import { warnOfUnmovedHolds } from '../../../contract/removal/unmoved-holds.js'
import { PendingCalls } from '../../../contract/support/pending-calls.js'
import { isInOrder } from '../../../contract/time/time-trims.js'
import type { Plugin } from '../../log-lifecycle.js'
import type { CheckedOptions } from '../../options.js'
import type { PlainLog } from '../../plain-log.js'
import { existingTopic } from '../../read/topic-catalog.js'
import type { LogMeta } from '../../store/meta.js'
import { confirmed } from '../confirmed.js'
import type { Consumers } from '../consumer/consumers.js'
import { type RedactContext, redactEvents } from './erasure/redact.js'
import { TrimErasure } from './erasure/trim-erasure.js'
import { type OtherPlugins, createRemovalContext } from './removal-context.js'
import { RetentionSchedule } from './retention/retention-schedule.js'
import { UpgradeDay } from './retention/upgrade-day.js'
import type { OwnErasureOptions } from './space/erasures.js'
import { SpaceRecovery } from './space/space-recovery.js'
import { deleteTopic } from './trim/delete-topic.js'
import { EventCopies } from './trim/event-copies.js'
import {
  followedLimits,
  isFollowing,
  markFollowingLetters,
  storedForm,
} from './trim/following-letters.js'
import { planOfRetention, planOfTrim } from './trim/removal-plan.js'
import { retentionOf, storeRetention } from './trim/retention.js'
import type { RemovalContext } from './trim/trim-queue.js'
import { trimRequest } from './trim/trim-request.js'
import { trimTopic } from './trim/trim.js'

export class Remover implements Plugin {
  readonly context: RemovalContext & RedactContext
  readonly retention: RetentionSchedule
  readonly #log: PlainLog
  readonly #consumers: Consumers
  readonly #isReadOnly: boolean
  /** The day after an upgrade from release 0.14, during which retention spares late events. */
  readonly #upgradeDay: UpgradeDay
  readonly #trimErasure: TrimErasure
  readonly #space: SpaceRecovery
  /** A trim of the program reads and writes until its end, even if the log closes meanwhile. */
  readonly #trims = new PendingCalls()

  constructor(log: PlainLog, meta: LogMeta, options: CheckedOptions, others: OtherPlugins) {
    const { owner, hooks } = log
    const { store, removed, clock, time } = log.state
    const context = createRemovalContext(log, options, others)
    this.context = context
    this.#log = log
    this.#consumers = others.consumers
    this.#isReadOnly = options.readOnly !== undefined
    this.#upgradeDay = new UpgradeDay(owner, time, meta.upgrade, context)
    this.#trimErasure = new TrimErasure(context, log.writing.access)
    this.retention = this.#newRetention(options.retentionIntervalMs)
    this.#space = new SpaceRecovery(store, removed, {
      clock,
      committer: context.committer,
      onError: log.emitter.reportError,
      isReadOnly: this.#isReadOnly,
      removeKeys: (keys) => context.erasures.removeKeys(keys),
      renewReaders: (scans) => log.reading.readers.renew(scans),
    })
    // The first change hides from the next opening that release 0.14 has written last.
    hooks.firstChange.add((operations) => operations.push(...this.#upgradeDay.operations()))
    hooks.commit.add((stored) => {
      if (!this.retention.watchesAppends) return
      for (const { topic } of stored()) this.retention.noteAppend(topic)
    })
    // If each step of a trim told the workers, they would start the jobs that the next step removes.
    hooks.removal.add((topic, throughId) =>
      context.trims.afterTrim(topic, () => this.#consumers.groups.noteRemoval(topic, throughId)),
    )
    hooks.erasure.add((erasure) => context.erasures.note(erasure))
  }

  #newRetention(intervalMs: number): RetentionSchedule {
    const { owner, emitter } = this.#log
    const { time, clock, lastId } = this.#log.state
    const { access } = this.#log.writing
    const context = {
      ...this.context,
      isImporting: () => access.isImporting,
      isRestored: () => access.isRestoredAt(lastId()),
      upgradeDay: this.#upgradeDay,
    }
    return new RetentionSchedule(context, time, clock, intervalMs, {
      trim: (topic, result) => emitter.emit('trim', { topic, ...result }),
      ran: () => this.#trimErasure.daily(),
      longHeld: (topic, now) => warnOfUnmovedHolds(owner, topic, now),
      held: (clockAheadMs) => emitter.emit('retentionHeld', { clockAheadMs }),
      error: (error) => {
        if (error instanceof GoetheError) emitter.reportError(error)
      },
    })
  }

  async load(): Promise<void> {
    const { history, lastId } = this.#log.state
    await this.context.erasures.load()
    this.#space.start()
    // A log that only reads needs that day too, because its reads leave out expired events.
    if (!this.#isReadOnly || lastId() > 0n) this.#upgradeDay.begin(history.unmarkedName)
  }

  abandon(): void {
    this.context.erasures.stop()
  }

  start(): void {
    // From now on, an erasure drops the writes that wait for an absent bucket, if they block it.
    this.context.erasures.insist()
    this.retention.start()
  }

  stop(): Promise<void> {
    this.context.throttle.end()
    return this.retention.close()
  }

  async finish(): Promise<void> {
    await this.#trims.settled()
    await this.applyRetention()
    await this.context.erasures.close()
  }

  close(): Promise<void> {
    return this.#space.close()
  }

  async trim(topic: string, options: TrimOptions): Promise<TrimResult> {
    const { context } = this
    const { state, writing, holds, emitter } = this.#log
    writing.access.assertWritable()
    const { time, findEnd } = trimRequest(this.#log, topic, options)
    // With `isExpiry`, the id stands for an age. So dead letters go as in a trim by time, and open ones count as lost.
    const isExpiry = (options as OwnTrimOptions).isExpiry === true
    const remove = async (): Promise<TrimResult> => {
      const throughId = await findEnd()
      // An 'edit' is a change of the history that does not keep a standby from importing further backups.
      const own = await holds.beforeRemoval(topic, () =>
        trimTopic(context, topic, throughId, 'edit', isExpiry && isLetterTopic(topic)),
      )
      if (own.count > 0) emitter.emit('trim', { topic, ...own })
      await this.retention.expireLettersOf(topic, time ?? (isExpiry ? throughId + 1n : undefined))
      if (time === undefined) return own
      // Another trim may have ended meanwhile.
      const { sequence } = (await state.states.load(topic)).trimmed
      const whole = { ...own, throughSequence: Math.max(own.throughSequence, sequence) }
      if (await isInOrder(context.lists, topic)) return whole
      const oldest = { until: dateOf(time), limit: 1, expired: true }
      return await withOldestLeft(whole, () => context.readPeriod(topic, oldest).toArray())
    }
    const trim = (): Promise<TrimResult> =>
      remove().then((result) => confirmed(state.store, result))
    return await writing.access.edit(() => this.#trims.add(writing.access.finish(trim)))
  }

  async preview(topic: string, given: Removal): Promise<RemovalPreview> {
    const { owner, state, writing, holds } = this.#log
    writing.access.assertOpen()
    const removal = checkRemoval(topic, given)
    const plan = await holds.beforeRemoval(topic, async () => {
      if ('retention' in removal) {
        await existingTopic(state.states, topic)
        return planOfRetention(this.context, state.time, topic, removal.retention)
      }
      const { time, findEnd } = trimRequest(this.#log, topic, removal)
      return planOfTrim(this.context, topic, await findEnd(), time)
    })
    return await previewOf(owner, topic, plan)
  }

  async redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult> {
    const { owner, state, writing } = this.#log
    const checking = starCheckOf(owner, topics, 'prefixes')?.run()
    if (checking) await checking
    const result = await writing.access.edit(async () =>
      redactEvents(this.context, topics, exactRedact(topics, options, state.clock)),
    )
    await reportRemainingRuns(owner, options, topics)
    return confirmed(state.store, result)
  }

  async waitForErasure(options?: OwnErasureOptions): Promise<void> {
    this.#log.writing.access.assertOpen()
    checkOptions(options, ['signal', 'upTo'])
    checkSignal(options?.signal)
    const signal = options?.signal
    if (signal?.aborted) throw abortedError(signal)
    const begun = this.#trimErasure.begin(options?.upTo)
    await (signal ? unlessAborted(begun, signal) : begun)
    await this.context.erasures.wait(options)
  }

  async setRetention(topic: string, retention: Retention | null): Promise<void> {
    const { context } = this
    const { owner, writing } = this.#log
    const checking = retention && starCheckOf(owner, topic, 'names')?.run()
    if (checking) await checking
    writing.access.assertWritable()
    const checked = checkRetention(retention)
    nameBytes('topic', topic)
    let stored = checked
    await writing.access.edit(async () => {
      stored = await storedForm(context, topic, checked)
      if (!isSameRetention(stored, await retentionOf(context, topic)))
        await markFollowingLetters(context, topic)
      await storeRetention(context, topic, stored)
    })
    this.retention.note(topic, stored)
  }

  /** Dead letters without a retention of their own show the limits of the topic that they come from. */
  async showFollowedLimits(description: TopicDescription): Promise<void> {
    if (await isFollowing(this.context, description.topic))
      description.retention = await followedLimits(this.context, description.topic)
  }

  async enforceRetention(): Promise<void> {
    const { time, removalTime } = this.#log.state
    this.#log.writing.access.assertWritable()
    time.confirm()
    time.forgetRestore()
    removalTime.confirm()
    await this.#log.holds.beforeRemoval(undefined, () => this.retention.enforce('edit'))
  }

  /**
   * Runs retention for a program that ends before the first regular run. Call it after the consumers have ended.
   * A replica needs no such run, because it closes with each change of the leader, and lives on.
   */
  async applyRetention(): Promise<void> {
    const { state, lifecycle } = this.#log
    const { access, committer, counts } = this.#log.writing
    if (!lifecycle.isStarted || state.store.root.localCopy !== undefined) return
    await committer.settled()
    if (counts.events > 0 && committer.failure === undefined)
      await access.finish(() => this.retention.runIfNeverRun())
  }

  async deleteTopic(topic: string, options?: DeleteTopicArgument, array?: unknown): Promise<void> {
    const { access } = this.#log.writing
    access.assertWritable()
    const conditions = checkDeleteOptions(withoutIndex(topic, options, array))
    nameBytes('topic', topic)
    await access.edit(() => this.#delete(topic, conditions))
  }

  async #delete(topic: string, conditions: DeleteConditions): Promise<void> {
    const { context, retention } = this
    const { holds, emitter } = this.#log
    const copies = new EventCopies(context, topic)
    const remove = async (): Promise<void> => {
      await markFollowingLetters(context, topic)
      await deleteTopic(context, topic, conditions, copies)
    }
    const call = conditions.ifUnused ? holds.beforeRemoval(topic, remove) : remove()
    await call.catch(async (error: unknown) => {
      // A projection may have reported an error after an earlier deletion.
      if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND'))
        await context.eraseMessages({ type: 'topic', topic })
      throw error
    })
    await retention.noteDeletion(topic)
    this.#consumers.groups.errors.clear()
    emitter.emit('delete', topic)
    // A projection may have reported an error during the deletion.
    await context.eraseMessages({ type: 'topic', topic })
    await retention.expireLettersOf(topic)
  }
}
