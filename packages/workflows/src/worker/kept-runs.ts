/**
 * A cache of the states of the long runs that a worker has executed lately, so that their next wake-up reads only what
 * is new. A cached state is used only if the log's history shows no restore and no removal since.
 */
import { type HistoryResult, systemClock } from '@goethe/core'
import type { Journal } from '../journal/journal.js'
import { RunState } from '../journal/run-state.js'
import { keptBytesMax, keptMs, shortRunEvents } from '../tuning.js'

export interface Loaded {
  readonly state: RunState
  /** The log's history before the state was read. A short run saves that call. */
  readonly history?: HistoryResult | undefined
}

interface Kept extends Loaded {
  readonly bytes: number
  readonly cancelTimer: () => void
}

/** About what the objects of one entry take beside its data. */
const entryBytes = 500

export class KeptRuns {
  readonly #journal: Journal
  /** In the order of their last use. */
  readonly #runs = new Map<string, Kept>()
  #bytes = 0

  constructor(journal: Journal) {
    this.#journal = journal
  }

  /** The caller owns the state until it calls `keep`. */
  async load(id: string): Promise<Loaded> {
    const journal = this.#journal
    const kept = this.#take(id)
    if (kept === undefined) return { state: await journal.load(id) }
    const history = await journal.log.history({ of: journal.topic, includes: kept.history?.point })
    const isIntact =
      history.includes === true &&
      history.removals !== undefined &&
      history.removals === kept.history?.removals
    return {
      history,
      state:
        (isIntact ? await this.#withNewEntries(kept.state) : undefined) ?? (await journal.load(id)),
    }
  }

  keep({ state, history }: Loaded): void {
    const { id, end, entries, generation } = state
    this.#take(id)
    if (end !== undefined || (entries.length < shortRunEvents && generation === 1)) return
    const bytes = entries.reduce((sum, entry) => sum + entry.bytes + entryBytes, 0)
    if (bytes > keptBytesMax) return
    const cancelTimer = systemClock().setTimer(() => this.#take(id), keptMs, 'background')
    this.#runs.set(id, { state, history, bytes, cancelTimer })
    this.#bytes += bytes
    while (this.#bytes > keptBytesMax) this.#take(this.#runs.keys().next().value!)
  }

  clear(): void {
    for (const id of this.#runs.keys()) this.#take(id)
  }

  /** Undefined if the last known event is gone. A restore may have undone what the worker wrote after `history`. */
  async #withNewEntries(state: RunState): Promise<RunState | undefined> {
    const { position, type, bytes } = state.entries.at(-1)!
    const [last, ...newEntries] = await this.#journal.entriesAfter(state.id, position - 1n)
    if (last?.position !== position || last.type !== type || last.bytes !== bytes) return undefined
    if (newEntries.some((entry) => entry.type === 'Started'))
      return new RunState(state.id, newEntries)
    for (const entry of newEntries) state.apply(entry)
    return state
  }

  #take(id: string): Kept | undefined {
    const kept = this.#runs.get(id)
    this.#runs.delete(id)
    this.#bytes -= kept?.bytes ?? 0
    kept?.cancelTimer()
    return kept
  }
}
