/**
 * Decides whether a worker may start a job beside those that it holds. A *lone job* is the last attempt of a job whose
 * previous attempt may have ended in a crash.
 *
 * A crash uses an attempt of every job in its worker, and nothing tells which of them has caused it. So the last attempt
 * of such a job has its worker to itself, and only the guilty job becomes a dead letter.
 *
 * A long job would then stop the whole queue. So a worker with a job older than its `aloneMs` only keeps the lone job
 * apart from the risky ones: those that may have caused the crash, and those that another crash would make dead
 * letters.
 */
import { matchesEvent } from '../../../../contract/arguments/event-match.js'
import { aloneMsMax } from '../../../../contract/limits.js'
import { type GroupInstance, isRisky, mustRunAlone } from '../group-instance.js'
import type { NextDelivery } from '../job.js'
import type { UnsettledEvents } from '../waiting/unsettled-events.js'

/** A job that must 'wait' stays first in the queue. With 'pass', it is set aside, and the jobs behind it go first. */
type Verdict = 'start' | 'wait' | 'pass'

export class LoneJobs {
  readonly #unsettled: UnsettledEvents
  readonly #elapsedMs: () => number
  /**
   * The instance without jobs for which the passed jobs were put back into the queue. It may have stopped asking since.
   */
  #offer: { readonly instance: GroupInstance; readonly untilMs: number } | undefined

  constructor(unsettled: UnsettledEvents, elapsedMs: () => number) {
    this.#unsettled = unsettled
    this.#elapsedMs = elapsedMs
  }

  /** Call it before each search for a job. An instance without jobs can take those that others have passed. */
  noteSearch(instance: GroupInstance): void {
    if (instance.inFlight > 0 || instance.hadOffer || !this.#unsettled.hasApart) return
    this.#unsettled.returnApart()
    instance.hadOffer = true
    this.#offer = { instance, untilMs: this.#elapsedMs() + aloneMsMax }
  }

  verdictOn(job: NextDelivery, instance: GroupInstance): Verdict {
    if (instance.inFlight === 0 || !(instance.hasLoneJob || mustRunAlone(job, instance)))
      return 'start'
    const held = this.#unsettled.leases.filter((lease) => lease.instance === instance)
    const oldestMs = held.reduce((oldest, { leasedMs }) => Math.min(oldest, leasedMs), Infinity)
    if (this.#waitsUntil(oldestMs + instance.options.aloneMs)) return 'wait'
    if (!isRisky(job, instance) || !held.some((lease) => isRisky(lease, instance))) return 'start'
    const offer = this.#offer
    const isOffered =
      offer?.instance.hadOffer && matchesEvent(offer.instance.options.match, job.event)
    return isOffered && this.#waitsUntil(offer.untilMs) ? 'wait' : 'pass'
  }

  #waitsUntil(timeMs: number): boolean {
    if (this.#elapsedMs() >= timeMs) return false
    this.#unsettled.wakeAt(timeMs)
    return true
  }
}
