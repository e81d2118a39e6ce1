/**
 * Handles one batch of `runBatches`. It repeats a failed call in two halves, until each event has succeeded or has
 * failed alone.
 *
 * If many calls fail in a row, that looks like an outage, and `CallPacer` pauses between them. `LookAhead` then sends
 * *probes*: calls with one waiting event, which show whether only bad events are the cause.
 *
 * An item is one delivery, for which `run` waits: `resolve` lets it acknowledge the event, and `reject` fails the
 * attempt. `settledBy` is set if the handler has called `ack`, `nack` or `postpone` itself. `Suspects` learns which
 * events may make a call fail, so that their retries stay out of the batches of new events.
 */
import type { BatchHandler } from '../api/batch-api.js'
import { LazySignal } from '../consumer/lazy-signal.js'
import { isPermanent } from '../consumer/permanent-error.js'
import { BatchCall } from './batch-call.js'
import { type BatchItem, giveBack } from './batch-item.js'
import type { BatchSettings } from './batch-settings.js'
import { CallPacer } from './call-pacer.js'
import { LookAhead, type WaitingEvents } from './look-ahead.js'
import type { Suspects } from './suspects.js'

/** What has happened to the calls of one batch. */
interface Outcome<Event> {
  /** The first failed call with several events. */
  failure?: { readonly error: unknown; readonly events: Event[] }
  /** True once `onError` gets an error for one of the events. */
  isReported?: true
}

export class BatchSplitter<Event> {
  readonly #handler: BatchHandler<Event>
  readonly #onBatchError: (error: unknown, events: Event[]) => void
  readonly #settings: BatchSettings
  readonly #suspects: Suspects
  readonly #pacer: CallPacer
  readonly #lookAhead: LookAhead<Event>

  constructor(
    handler: BatchHandler<Event>,
    onBatchError: (error: unknown, events: Event[]) => void,
    suspects: Suspects,
    settings: BatchSettings,
  ) {
    this.#handler = handler
    this.#onBatchError = onBatchError
    this.#suspects = suspects
    this.#settings = settings
    this.#pacer = new CallPacer(settings)
    this.#lookAhead = new LookAhead(this.#pacer, (item) => this.#probe(item), settings)
  }

  get isPausing(): boolean {
    return this.#pacer.isPausing
  }

  /**
   * Ends the wait of `run` for each item, and never rejects. It repeats a failed batch `repeats` times before it splits
   * it. While calls pause, it also takes items of `waiting`.
   */
  async handle(
    items: readonly BatchItem<Event>[],
    waiting: WaitingEvents<Event>,
    repeats: number,
  ): Promise<void> {
    const outcome: Outcome<Event> = {}
    await this.#split(items, waiting, outcome, repeats)
    const { failure, isReported } = outcome
    if (failure !== undefined && !isReported) this.#onBatchError(failure.error, failure.events)
  }

  /** From now on, an outage gives the events back, because their pauses would delay the close. */
  stop(): void {
    this.#pacer.stop()
  }

  async #split(
    given: readonly BatchItem<Event>[],
    waiting: WaitingEvents<Event>,
    outcome: Outcome<Event>,
    repeats = 0,
  ): Promise<void> {
    if (given.length === 0) return
    const pacer = this.#pacer
    const { isOutage } = pacer
    if (pacer.isPausing) await this.#lookAhead.untilTurn(waiting)
    const items = openItems(given, outcome)
    if (items.length === 0) return
    if (isOutage && pacer.isStopped) return items.forEach(giveBack)
    try {
      await this.#call(items, repeats > 0)
    } catch (error) {
      const isRepeated = repeats > 0 && !isPermanent({ error })
      if (items.length === 1 && !isRepeated) {
        outcome.isReported = true
        return this.#fail(items[0]!, error)
      }
      outcome.failure ??= { error, events: items.map(({ event }) => event) }
      if (isRepeated) return this.#split(items, waiting, outcome, repeats - 1)
      const rest = openItems(items, outcome)
      const half = Math.ceil(rest.length / 2)
      await this.#split(rest.slice(0, half), waiting, outcome)
      await this.#split(rest.slice(half), waiting, outcome)
    }
  }

  /** Resolves to false if the call has failed, and an outage may be the cause. The event then keeps its attempt. */
  async #probe(item: BatchItem<Event>): Promise<boolean> {
    if (openItems([item], {}).length === 0) return true
    try {
      await this.#call([item])
    } catch (error) {
      if (item.settledBy === undefined && !isPermanent({ error })) return false
      this.#fail(item, error)
    }
    return true
  }

  /** Acknowledges the events if the call succeeds. Otherwise it rejects with the call's error. */
  async #call(items: readonly BatchItem<Event>[], mayRepeat = false): Promise<void> {
    try {
      await new BatchCall(items, this.#settings).run(this.#handler)
    } catch (error) {
      // A handler that knows that no retry can help has had a response.
      if (isPermanent({ error })) this.#pacer.noteResponse()
      // Otherwise the repeats of a few bad events would look like an outage.
      else if (!mayRepeat) this.#pacer.noteFailure()
      throw error
    }
    this.#pacer.noteResponse()
    for (const item of items) {
      if (item.settledBy === 'nack') this.#suspects.noteNack()
      item.resolve()
    }
  }

  #fail(item: BatchItem<Event>, error: unknown): void {
    this.#suspects.noteLoneFailure(item.delivery)
    item.reject(error)
  }
}

/** Returns the items that need a call, and ends those that the handler has settled or the worker has lost. */
function openItems<Event>(
  items: readonly BatchItem<Event>[],
  outcome: Outcome<Event>,
): BatchItem<Event>[] {
  const open: BatchItem<Event>[] = []
  for (const item of items) {
    // This is the reason for which the delivery's signal has aborted, if it has.
    const loss = LazySignal.reasonOf(item.delivery)
    if (item.settledBy !== undefined) item.resolve()
    else if (loss === undefined) open.push(item)
    else {
      outcome.isReported = true
      item.reject(loss)
    }
  }
  return open
}
