/**
 * Gets a worker past a row of bad events. Such a row looks like an outage until a good event succeeds, and the
 * worker may hold none. So while its calls pause, the worker looks ahead:
 *
 * 1. It calls the handler with the newest waiting event. This *probe* is made instead of an ordinary call.
 * 2. If the probe fails and more events seem to wait in the log, it postpones its own waiting events. The log
 *    alternates between postponed and new events, so the next probe gets a later one.
 *
 * A real outage must not pay for that. So a failed probe uses no attempt, and a postponement has no delay, which
 * would outlast the outage and let `idle()` resolve.
 *
 * The `CallPacer` counts the handler's failed calls in a row, and sets the pauses. `outageCalls` of them look like an
 * outage. `mayReorder` is false for a worker with a single attempt, whose program may rely on the order of its events.
 * `mayPostpone` is false if it may have a rate limit, against which a postponed event would count twice.
 */
import { type BatchItem, giveBack } from './batch-item.js'
import type { BatchSettings } from './batch-settings.js'
import { type CallPacer, outageCalls } from './call-pacer.js'

/**
 * A worker stops postponing after so many events, until a call succeeds. That passes a row of half as many, and
 * bounds the writes that an outage causes in the log.
 */
const postponedMax = 20_000

/** While the log has more new events, about half of the waiting ones are new. A far smaller share means that it has none. */
const newShareMin = 0.25

/**
 * After a postponement, this many probes of the oldest waiting event come before each ordinary call. A retry may now
 * overtake a whole batch, and must still use its attempt no sooner than before. A longer pause would notice the end of
 * an outage later.
 */
const extraProbes = 2

/** The events that wait for a batch. */
export interface WaitingEvents<Event> {
  readonly items: readonly BatchItem<Event>[]
  /** True if the worker can take no further event. */
  readonly isFull: boolean
  /** Removes the items that match. */
  take(matches: (item: BatchItem<Event>) => boolean): BatchItem<Event>[]
  put(item: BatchItem<Event>, index: number): void
}

/** Calls the handler with one event. Resolves to false if the event still needs a call. */
type Probe<Event> = (item: BatchItem<Event>) => Promise<boolean>

export class LookAhead<Event> {
  readonly #pacer: CallPacer
  readonly #probe: Probe<Event>
  readonly #settings: BatchSettings
  readonly #probed = new WeakSet<BatchItem<Event>>()
  /** Events up to this id no longer count as new, although a postponed one may still be in its first attempt. */
  #postponedId = 0n
  /** These describe the present series of failed calls, which the number of earlier responses identifies. */
  #series = { responses: -1, postponed: 0, nextProbeAt: 0 }

  constructor(pacer: CallPacer, probe: Probe<Event>, settings: BatchSettings) {
    this.#pacer = pacer
    this.#probe = probe
    this.#settings = settings
  }

  /** Resolves when the next ordinary call may begin. Until then, it probes new events. */
  async untilTurn(waiting: WaitingEvents<Event>): Promise<void> {
    const pacer = this.#pacer
    if (this.#series.responses !== pacer.responses) {
      this.#series = { responses: pacer.responses, postponed: 0, nextProbeAt: 0 }
      // A batch of retries often has only bad events. This probe does not wait, so that they slow no healthy worker down.
      const item = this.#nextProbe(waiting)
      if (item !== undefined) await this.#fails(item, waiting)
    }
    for (let extras = 0; pacer.isPausing;) {
      await pacer.pause()
      const item = this.#nextProbe(waiting)
      if (item !== undefined) {
        if (await this.#fails(item, waiting)) this.#makeRoom(waiting)
        continue
      }
      const [oldest] = this.#series.postponed > 0 && pacer.isPausing ? waiting.items : []
      if (oldest === undefined || extras++ === extraProbes) return
      await this.#fails(oldest, waiting)
    }
  }

  /** Returns the newest event without a probe, if it is time for one. */
  #nextProbe(waiting: WaitingEvents<Event>): BatchItem<Event> | undefined {
    const { isPausing, failedCalls } = this.#pacer
    if (!this.#settings.mayReorder || !isPausing || failedCalls < this.#series.nextProbeAt)
      return undefined
    return newestOf(this.#newItems(waiting).filter((item) => !this.#probed.has(item)))
  }

  async #fails(item: BatchItem<Event>, waiting: WaitingEvents<Event>): Promise<boolean> {
    this.#probed.add(item)
    const index = waiting.items.indexOf(item)
    waiting.take((other) => other === item)
    if (await this.#probe(item)) return false
    waiting.put(item, index)
    return true
  }

  #makeRoom(waiting: WaitingEvents<Event>): void {
    if (!this.#pacer.isPausing) return
    const series = this.#series
    const news = this.#newItems(waiting)
    const mayPostpone = this.#settings.mayPostpone && series.postponed < postponedMax
    if (!mayPostpone || news.length <= waiting.items.length * newShareMin) {
      // Only ordinary calls make room now, so probes must rarely take their place.
      series.nextProbeAt = this.#pacer.failedCalls + outageCalls
    } else if (waiting.isFull) {
      this.#postponedId = idOf(newestOf(news)!)
      const items = waiting.take(() => true)
      series.postponed += items.length
      items.forEach(giveBack)
    }
  }

  #newItems({ items }: WaitingEvents<Event>): BatchItem<Event>[] {
    return items.filter((item) => item.delivery.attempt === 1 && idOf(item) > this.#postponedId)
  }
}

function newestOf<Event>(items: readonly BatchItem<Event>[]): BatchItem<Event> | undefined {
  if (items.length === 0) return undefined
  return items.reduce((one, other) => (idOf(other) > idOf(one) ? other : one))
}

function idOf({ delivery }: BatchItem<unknown>): bigint {
  return delivery.event.id
}
