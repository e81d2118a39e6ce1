/**
 * Matches the next event of a consumer group with an instance, that is a worker, which waits and wants it. On the way,
 * it holds back the events whose keys are busy after a failover, sets aside those that no worker's query matches, and
 * makes dead letters of those that have used up their attempts.
 *
 * A *key* is a value of `orderBy` or `limitEach`. It is *busy* while a handler from before the failover runs for it.
 * A *lone* job is on its last attempt after a crash, and runs alone, so that only the guilty job becomes a dead letter.
 */
import { letterTopicOf } from '../../../../contract/consumer/letter-topic.js'
import { unwantedEventText } from '../../../../contract/arguments/dead-letter-refusals.js'
import {
  type InstanceOptions,
  isOwedLastAttempt,
} from '../../../../contract/consumer/consumer-options.js'
import { interruptedAttemptText } from '../../../../contract/consumer/dead-letter.js'
import { matchesEvent } from '../../../../contract/arguments/event-match.js'
import { isRedacted } from '../../../../contract/format/redaction-mark.js'
import { ReplayProgress } from '../progress/replay-progress.js'
import type { GoetheError } from '../../../../contract/errors.js'
import { reservedMsMax } from '../../../../contract/limits.js'
import { DeliveryRequests } from './delivery-requests.js'
import type { DeliverySource } from '../reading/delivery-source.js'
import type { GroupCursor } from '../position/group-cursor.js'
import { type GroupInstance, type Lease, mayTakeMore } from '../group-instance.js'
import type { Handover } from '../handover/handover.js'
import type { NextDelivery } from '../job.js'
import { LoneJobs } from './lone-jobs.js'
import type { UnsettledEvents } from '../waiting/unsettled-events.js'
import type { ValueLimits } from '../limits/value-limits.js'
import type { WantedEvents } from '../queries/wanted-events.js'

interface GroupParts {
  readonly source: DeliverySource
  readonly wanted: WantedEvents
  readonly handover: Handover
  readonly unsettled: UnsettledEvents
  readonly valueLimits: ValueLimits
  elapsedMs(): number
  cursor(): GroupCursor
  hasEnded(): boolean
  /** The work of the group may have changed. */
  changed(): void
  /** Makes the event a dead letter. */
  bury(
    next: NextDelivery,
    deadLetter: string | undefined,
    attempts: number,
    why: string,
  ): Promise<void>
}

export class Dispatcher {
  readonly #group: GroupParts
  readonly #loneJobs: LoneJobs
  readonly #requests = new DeliveryRequests()
  /** True if the last search has left a job that another instance may be able to take. */
  #lackedRoom = false

  constructor(group: GroupParts) {
    this.#group = group
    this.#loneJobs = new LoneJobs(group.unsettled, () => group.elapsedMs())
  }

  /** Resolves with a reserved event once there is one, and the instance may hold one more. */
  take(instance: GroupInstance): Promise<Lease> {
    instance.isCompeting = false
    const lease = this.#requests.add(instance)
    this.serve()
    return lease
  }

  /** Reserves the events that are available at once, and none if a request is waiting. */
  takeReady(instance: GroupInstance, countMax: number): Lease[] {
    const taken: Lease[] = []
    if (this.#requests.next() !== undefined) return taken
    const deadlineMs = this.#deadlineMs()
    while (taken.length < countMax && mayTakeMore(instance)) {
      const lease = this.#nextFor(instance, deadlineMs)
      if (lease === undefined) break
      taken.push(lease)
    }
    return taken
  }

  /**
   * Shows a shared limit the next event for the instance, without reserving it. With 'reading', the group does not know
   * yet whether it has one.
   */
  peek(instance: GroupInstance): NextDelivery | 'reading' | 'none' {
    if (this.#isStopped) return 'none'
    return this.#findFor(instance) ?? (this.#group.source.isReading ? 'reading' : 'none')
  }

  /** Reserves the event that `peek` has just found. */
  reserve(instance: GroupInstance, next: NextDelivery, deadlineMs = this.#deadlineMs()): Lease {
    const { source, unsettled, valueLimits } = this.#group
    source.jobs.start(next)
    const lease = unsettled.lease(instance, next, deadlineMs)
    valueLimits.take(lease)
    return lease
  }

  drop(instance: GroupInstance, reason: GoetheError): void {
    this.#requests.drop(instance, reason)
  }

  stop(reason: unknown): void {
    this.#requests.dropAll(reason)
  }

  /** Delivers events as long as there are events and waiting instances. */
  serve(): void {
    this.#group.changed()
    let first: GroupInstance | undefined
    for (;;) {
      const request = this.#group.hasEnded() ? undefined : this.#requests.next()
      if (request === undefined) return
      const lease = this.#nextFor(request.instance)
      if (lease !== undefined) {
        first ??= request.instance
        // Instances whose waits end together compete, and then each gets only its share of the ready events.
        if (first !== request.instance) first.isCompeting = request.instance.isCompeting = true
        this.#requests.fulfill(request, lease)
      } else if (!this.#group.wanted.differ && !this.#lackedRoom) return
      else if (!this.#serveAnother(request.instance)) return
    }
  }

  /** Delivers the next event to another instance, because this one does not want it or has no room for it. */
  #serveAnother(refusing: GroupInstance): boolean {
    for (const request of this.#requests.others(refusing)) {
      const lease = this.#nextFor(request.instance)
      if (lease === undefined) continue
      this.#requests.fulfill(request, lease)
      return true
    }
    return false
  }

  /**
   * True while nobody may get an event. It is false until the group has taken over its cursor, because the search for
   * an event starts that takeover, and only the cursor tells of a pause or of missing workers.
   */
  get #isStopped(): boolean {
    const cursor = this.#group.cursor()
    return (this.#group.handover.workers.mustWait || cursor.isPaused === true) && cursor.isOwned
  }

  #deadlineMs(): number {
    return this.#group.elapsedMs() + reservedMsMax
  }

  #nextFor(instance: GroupInstance, deadlineMs?: number): Lease | undefined {
    const next = this.#isStopped ? undefined : this.#findFor(instance)
    return next && this.reserve(instance, next, deadlineMs)
  }

  #findFor(instance: GroupInstance): NextDelivery | undefined {
    const { match, maxAttempts, deadLetter } = instance.options
    const { source, handover, wanted } = this.#group
    this.#loneJobs.noteSearch(instance)
    this.#lackedRoom = this.#group.unsettled.hasApart
    for (;;) {
      const next = source.next(this.#group.cursor())
      if (next === undefined) return undefined
      // A job that has failed far more often than is allowed now, as under endless retries, still gets a last attempt.
      if (isOwedLastAttempt(next.attempt, instance.options)) next.attempt = maxAttempts
      if (handover.keys.keep(next)) source.jobs.skip(next)
      else if (!matchesEvent(match, next.event)) {
        const who = wanted.whoWants(next.event)
        // Another instance that is here wants it. Otherwise an absent one may return for it, or nobody wants it.
        if (who === 'present') return undefined
        source.jobs.skip(next)
        this.#setAside(next, who === 'nobody', instance.options)
      } else if (next.attempt <= maxAttempts) {
        const verdict = this.#loneJobs.verdictOn(next, instance)
        // With 'pass', the search goes on behind this job. With 'wait', it stays first, and the instance gets nothing.
        this.#lackedRoom = verdict !== 'start'
        if (verdict !== 'pass') return this.#lackedRoom ? undefined : next
        source.jobs.skip(next)
        this.#group.unsettled.keepApart(next)
      } else {
        source.jobs.skip(next)
        // The process ended during the last attempt. An error here ends the group.
        this.#group
          .bury(next, deadLetter, next.attempt - 1, interruptedAttemptText)
          .catch(() => undefined)
      }
    }
  }

  /**
   * Deals with an event that no present instance wants. Work that the consumer has begun never counts as done: it waits,
   * or becomes a dead letter.
   */
  #setAside(
    next: NextDelivery,
    isUnwanted: boolean,
    { maxAttempts, deadLetter }: InstanceOptions,
  ): void {
    const { event, task, attempt } = next
    const isReplay = ReplayProgress.isReplay(task)
    const isPostponed = this.#group.cursor().progressOf(task).isPostponed(task)
    const isBegun = isPostponed || attempt > 1 || this.#group.wanted.interrupted.ids.has(event.id)
    // A redacted event may have lost the tags by which any instance could want it.
    const isOwed = (isBegun || isReplay) && !isRedacted(event.attributes)
    // A replayed dead letter returns to its topic, also if the consumer's attempts are endless.
    const letterTopic = isReplay ? task.topic : deadLetter
    // An error while storing ends the group.
    if (isUnwanted && !isOwed) {
      this.#group.source.settle(this.#group.cursor(), task)
      this.#group
        .cursor()
        .storeAttempts()
        .catch(() => undefined)
    } else if (isUnwanted && (isReplay || maxAttempts !== Infinity)) {
      const attempts = Math.max(attempt - 1, 1)
      const isDefault = deadLetter === undefined && letterTopic === letterTopicOf(next.event.topic)
      const named = isDefault ? undefined : letterTopic
      this.#group.bury(next, named, attempts, unwantedEventText).catch(() => undefined)
    } else this.#group.unsettled.park(next)
  }
}
