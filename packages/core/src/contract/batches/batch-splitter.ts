/** Handles one batch. It repeats a failed call in two halves, until each event has succeeded or has failed alone. */
import type { BatchHandler } from '../api/batch-api.js'
import { LazySignal } from '../consumer/lazy-signal.js'
import { isPermanent } from '../consumer/permanent-error.js'
import { BatchCall, type BatchItem } from './batch-call.js'
import type { BatchSettings } from './batch-settings.js'

/** So many failed calls in a row mean an outage. One bad event in the largest batch causes at most 15. */
const outageCalls = 32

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
  /** The functions that end the present pauses. */
  readonly #pauses = new Set<() => void>()
  #failedCalls = 0
  #isStopped = false

  constructor(
    handler: BatchHandler<Event>,
    onBatchError: (error: unknown, events: Event[]) => void,
    settings: BatchSettings,
  ) {
    this.#handler = handler
    this.#onBatchError = onBatchError
    this.#settings = settings
  }

  /** Ends the wait of `run` for each item, and never rejects. */
  async handle(items: readonly BatchItem<Event>[]): Promise<void> {
    const outcome: Outcome<Event> = {}
    await this.#split(items, outcome)
    const { failure, isReported } = outcome
    if (failure !== undefined && !isReported) this.#onBatchError(failure.error, failure.events)
  }

  /** From now on, an outage gives the events back, because their pauses would delay the close. */
  stop(): void {
    this.#isStopped = true
    for (const end of this.#pauses) end()
  }

  async #split(given: readonly BatchItem<Event>[], outcome: Outcome<Event>): Promise<void> {
    if (given.length === 0) return
    const isOutage = this.#failedCalls >= outageCalls
    if (isOutage && !this.#isStopped) await this.#pause()
    const items = openItems(given, outcome)
    if (items.length === 0) return
    if (isOutage && this.#isStopped) return items.forEach(giveBack)
    try {
      await new BatchCall(items, this.#settings).run(this.#handler)
      this.#failedCalls = 0
      for (const item of items) item.resolve()
    } catch (error) {
      // A handler that knows that no retry can help has had a response.
      this.#failedCalls = isPermanent({ error }) ? 0 : this.#failedCalls + 1
      if (items.length === 1) {
        outcome.isReported = true
        return items[0]!.reject(error)
      }
      outcome.failure ??= { error, events: items.map(({ event }) => event) }
      const rest = openItems(items, outcome)
      const half = Math.ceil(rest.length / 2)
      await this.#split(rest.slice(0, half), outcome)
      await this.#split(rest.slice(half), outcome)
    }
  }

  #pause(): Promise<void> | undefined {
    const { clock, outagePauseMs } = this.#settings
    if (outagePauseMs === 0) return undefined
    return new Promise((resolve) => {
      const end = (): void => {
        this.#pauses.delete(end)
        stopTimer()
        resolve()
      }
      const stopTimer = clock.setTimer(end, outagePauseMs)
      this.#pauses.add(end)
    })
  }
}

/** Returns the items that need a call, and ends those that the handler has settled or the worker has lost. */
function openItems<Event>(
  items: readonly BatchItem<Event>[],
  outcome: Outcome<Event>,
): BatchItem<Event>[] {
  const open: BatchItem<Event>[] = []
  for (const item of items) {
    const loss = LazySignal.reasonOf(item.delivery)
    if (item.isSettled) item.resolve()
    else if (loss === undefined) open.push(item)
    else {
      outcome.isReported = true
      item.reject(loss)
    }
  }
  return open
}

function giveBack({ delivery, resolve, reject }: BatchItem<unknown>): void {
  delivery.postpone({ delayMs: 0 }).then(resolve, reject)
}
