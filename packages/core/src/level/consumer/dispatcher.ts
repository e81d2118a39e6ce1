/** Gives each event of a consumer to an instance that waits and wants it. */
import { unwantedEventText } from '../../contract/arguments/dead-letter-refusals.js'
import { interruptedAttemptText } from '../../contract/consumer/dead-letter.js'
import { matchesEvent } from '../../contract/arguments/event-match.js'
import { isRedacted } from '../../contract/format/redaction-mark.js'
import { ReplayProgress } from './replay-progress.js'
import type { GoetheError } from '../../contract/errors.js'
import { reservedMsMax } from '../../contract/limits.js'
import { DeliveryRequests } from './delivery-requests.js'
import type { DeliverySource } from './delivery-source.js'
import type { GroupCursor } from './group-cursor.js'
import { type GroupInstance, type Lease, mayTakeMore } from './group-instance.js'
import type { Handover } from './handover.js'
import type { NextDelivery, UnsettledEvents } from './unsettled-events.js'
import type { WantedEvents } from './wanted-events.js'

interface GroupParts {
  readonly source: DeliverySource
  readonly wanted: WantedEvents
  readonly handover: Handover
  readonly unsettled: UnsettledEvents
  elapsedMs(): number
  cursor(): GroupCursor
  hasEnded(): boolean
  /** The work of the group may have changed. */
  changed(): void
  /** Makes the event a dead letter. */
  bury(next: NextDelivery, deadLetter: string, attempts: number, why: string): Promise<void>
}

export class Dispatcher {
  readonly #group: GroupParts
  readonly #requests = new DeliveryRequests()

  constructor(group: GroupParts) {
    this.#group = group
  }

  /** See `ConsumerGroup.take`. */
  take(instance: GroupInstance): Promise<Lease> {
    const lease = this.#requests.add(instance)
    this.serve()
    return lease
  }

  /** See `ConsumerGroup.takeReady`. */
  takeReady(instance: GroupInstance, countMax: number): Lease[] {
    const taken: Lease[] = []
    if (this.#requests.next() !== undefined) return taken
    const deadlineMs = this.#group.elapsedMs() + reservedMsMax
    while (taken.length < countMax && mayTakeMore(instance)) {
      const lease = this.#nextFor(instance, deadlineMs)
      if (lease === undefined) break
      taken.push(lease)
    }
    return taken
  }

  /** Tells a limit whether there is an event for the instance. */
  peek(instance: GroupInstance): 'ready' | 'reading' | 'none' {
    if (this.#isStopped) return 'none'
    const { source } = this.#group
    const next = this.#findFor(instance)
    if (next === undefined) return source.isReading ? 'reading' : 'none'
    source.putBack(next)
    return 'ready'
  }

  /** Reserves the next event for the instance, if there is one. */
  takeNext(instance: GroupInstance): Lease | undefined {
    return this.#nextFor(instance, this.#group.elapsedMs() + reservedMsMax)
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
    for (;;) {
      const request = this.#group.hasEnded() ? undefined : this.#requests.next()
      if (request === undefined) return
      const lease = this.takeNext(request.instance)
      if (lease !== undefined) this.#requests.fulfill(request, lease)
      else if (!this.#group.wanted.differ || !this.#serveAnother(request.instance)) return
    }
  }

  /** Delivers the next event to another instance, because this one does not want it. */
  #serveAnother(refusing: GroupInstance): boolean {
    for (const request of this.#requests.others(refusing)) {
      const lease = this.takeNext(request.instance)
      if (lease === undefined) continue
      this.#requests.fulfill(request, lease)
      return true
    }
    return false
  }

  /** True while nobody may get an event. The takeover of the cursor must go on, because it tells that. */
  get #isStopped(): boolean {
    const cursor = this.#group.cursor()
    return (this.#group.handover.workers.mustWait || cursor.isPaused === true) && cursor.isOwned
  }

  #nextFor(instance: GroupInstance, deadlineMs: number): Lease | undefined {
    const next = this.#isStopped ? undefined : this.#findFor(instance)
    return next && this.#group.unsettled.lease(instance, next, deadlineMs)
  }

  #findFor(instance: GroupInstance): NextDelivery | undefined {
    const { match, maxAttempts, deadLetter } = instance.options
    const { keys } = this.#group.handover
    for (;;) {
      const next = this.#group.source.next(this.#group.cursor())
      if (next === undefined) return undefined
      if (keys.keep(next)) continue
      if (!matchesEvent(match, next.event)) {
        if (this.#setAside(next, deadLetter)) continue
        this.#group.source.putBack(next)
        return undefined
      }
      if (deadLetter === undefined || next.attempt <= maxAttempts) return next
      // The process ended during the last attempt. An error here ends the group.
      this.#group
        .bury(next, deadLetter, next.attempt - 1, interruptedAttemptText)
        .catch(() => undefined)
    }
  }

  /**
   * Deals with an event that no present instance wants; returns false if one does. Work that the
   * consumer has begun never counts as done: it waits, or becomes a dead letter.
   */
  #setAside(next: NextDelivery, deadLetter: string | undefined): boolean {
    const { event, task, attempt } = next
    const who = this.#group.wanted.whoWants(event)
    if (who === 'present') return false
    const isReplay = ReplayProgress.isReplay(task)
    const isPostponed = this.#group.cursor().progressOf(task).isPostponed(task)
    const isBegun = isPostponed || attempt > 1 || this.#group.wanted.interrupted.ids.has(event.id)
    // A redacted event may have lost the tags by which any instance could want it.
    const isOwed = (isBegun || isReplay) && !isRedacted(event.attributes)
    // A replayed dead letter returns to its topic, also if the consumer has no `deadLetter` any more.
    const letterTopic = isReplay ? task.topic : deadLetter
    // An error while storing ends the group.
    if (who === 'nobody' && !isOwed) {
      this.#group.source.settle(this.#group.cursor(), task)
      this.#group
        .cursor()
        .storeAttempts()
        .catch(() => undefined)
    } else if (who === 'nobody' && letterTopic !== undefined) {
      const attempts = Math.max(attempt - 1, 1)
      this.#group.bury(next, letterTopic, attempts, unwantedEventText).catch(() => undefined)
    } else this.#group.unsettled.park(next)
    return true
  }
}
