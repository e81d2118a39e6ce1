/**
 * A coordinator in memory, for tests. All members share one `CoordinatorMemory`, and each has its
 * own coordinator on it. Tests choose the faults of the network between them.
 */
import { type AbortSignalLike, GoetheError } from '@goethe/core'
import { abortedError } from '@goethe/core/internal/basics'
import type { ClusterRecord } from '../record.js'
import type { ChangeOutcome, Coordinator, VersionedRecord } from './coordinator.js'
import { checkRecord } from './record-bounds.js'

/** The fault to simulate in calls. */
type MemoryFault =
  | 'none'
  /** No call arrives, and the callers know it. */
  | 'outage'
  /** Each call arrives and takes effect, but its answer is lost. */
  | 'lost-answers'
  /** Changes arrive when the test calls `applyHeld`. Their callers have given up by then. */
  | 'held-changes'

/** The shared record, and the faults between it and its users. */
export class CoordinatorMemory {
  /** The stored record, regardless of faults. */
  stored: VersionedRecord | undefined
  readonly #watchers = new Set<() => void>()
  #fault: MemoryFault = 'none'
  #revision = 0
  #held: (() => void)[] = []

  get fault(): MemoryFault {
    return this.#fault
  }

  /** The end of an outage calls all watchers, as a reconnection does. */
  set fault(fault: MemoryFault) {
    const wasOut = this.#fault === 'outage'
    this.#fault = fault
    if (wasOut && fault !== 'outage') this.#notify()
  }

  /** Returns a coordinator for one member. */
  coordinator(): Coordinator {
    return new MemoryCoordinator(this)
  }

  /** Applies the held changes in their order. */
  applyHeld(): void {
    for (const apply of this.#held.splice(0)) apply()
  }

  /** Changes the record if it has this token. */
  apply(token: string | undefined, record: ClusterRecord): ChangeOutcome {
    if (this.stored?.token !== token) return { outcome: 'refused' }
    this.stored = { record: structuredClone(record), token: `${++this.#revision}` }
    this.#notify()
    return { outcome: 'changed', token: this.stored.token }
  }

  /** Holds a change until `applyHeld` is called. */
  hold(token: string | undefined, record: ClusterRecord): void {
    this.#held.push(() => {
      this.apply(token, record)
    })
  }

  /** Calls `onChange` at once and after each change. Returns a function that ends the watch. */
  watch(onChange: () => void): () => void {
    const watcher = (): void => {
      queueMicrotask(() => {
        if (this.#watchers.has(watcher)) onChange()
      })
    }
    this.#watchers.add(watcher)
    if (this.#fault !== 'outage') watcher()
    return () => {
      this.#watchers.delete(watcher)
    }
  }

  #notify(): void {
    if (this.#fault === 'outage') return
    for (const watcher of this.#watchers) watcher()
  }
}

class MemoryCoordinator implements Coordinator {
  readonly #memory: CoordinatorMemory
  readonly #stops = new Set<() => void>()
  #closed = false

  constructor(memory: CoordinatorMemory) {
    this.#memory = memory
  }

  async read(signal?: AbortSignalLike): Promise<VersionedRecord | undefined> {
    if (signal?.aborted === true) throw abortedError(signal)
    if (this.#closed) throw new GoetheError('GOETHE_CLOSED', 'The coordinator is closed')
    const { fault } = this.#memory
    if (fault === 'outage' || fault === 'lost-answers') throw this.#unavailable()
    return structuredClone(this.#memory.stored)
  }

  change(token: string | undefined, record: ClusterRecord): Promise<ChangeOutcome> {
    checkRecord(record)
    return Promise.resolve(this.#change(token, record))
  }

  #change(token: string | undefined, record: ClusterRecord): ChangeOutcome {
    const cause = this.#unavailable()
    if (this.#closed || this.#memory.fault === 'outage') return { outcome: 'failed', cause }
    if (this.#memory.fault === 'held-changes') {
      this.#memory.hold(token, structuredClone(record))
      return { outcome: 'unknown', cause }
    }
    const outcome = this.#memory.apply(token, record)
    return this.#memory.fault === 'lost-answers' ? { outcome: 'unknown', cause } : outcome
  }

  watch(onChange: () => void): () => void {
    const stop = this.#memory.watch(onChange)
    this.#stops.add(stop)
    return () => {
      stop()
      this.#stops.delete(stop)
    }
  }

  async close(): Promise<void> {
    this.#closed = true
    for (const stop of this.#stops) stop()
    this.#stops.clear()
  }

  #unavailable(): GoetheError {
    return new GoetheError('GOETHE_UNAVAILABLE', 'The coordinator in memory simulates an outage')
  }
}
