/**
 * What an instance does when newer code must apply the events: it watches the version that queries read. The
 * instances share only the stored state, so a state that stands still beside a waiting event is the sign that
 * nobody runs that code. In the stored `Versions`, `current` is the one that queries read.
 */
import { type BasicLogApi, GoetheError } from '@goethe/core'
import { pause } from '@goethe/core/internal/api'
import { abortedError, elapsedMsOf } from '@goethe/core/internal/basics'
import { doubledMs } from '@goethe/core/internal/support'
import { Backlog } from './backlog.js'
import type { Continuity } from './continuity.js'
import type { LogHistory } from './log-history.js'
import type { CheckedProjection } from './projection-options.js'
import type { ReadModel } from './read-model.js'
import {
  type Progress,
  type Source,
  type Versions,
  encodeVersions,
  isReplaced,
} from './versions.js'

/** How long the state may stand still, unless `rollBackAfterMs` says so. A request may be waiting. */
const stallMsDefault = 10_000

/** A running instance applies an event within milliseconds, so `catchUp` polls again soon. */
const firstPauseMs = 5
const pauseMsMax = 250

/** No caller waits for `run`, which may stand by for days. */
const runPauseMs = 1000

interface StandbyContext<Transaction> {
  readonly log: BasicLogApi
  readonly source: Source
  readonly options: CheckedProjection<Transaction>
  readonly model: ReadModel<Transaction>
  readonly history: LogHistory
  readonly continuity: Continuity
}

/** Whether the version that queries read has the awaited events, is applying them, or has stopped doing so. */
type Activity = 'complete' | 'moving' | 'stalled'

export class Standby<Transaction> {
  readonly #context: StandbyContext<Transaction>
  readonly #elapsedMs: () => number
  /** All calls share this, so that they need not each wait for the same standstill. */
  #standstill: { readonly key: string; readonly sinceMs: number } | undefined

  constructor(context: StandbyContext<Transaction>) {
    this.#context = context
    this.#elapsedMs = elapsedMsOf(context.options.clock)
  }

  /** The events that queries do not show yet. An earlier release of Goethe has stored no source. */
  backlogOf({ current }: Versions): Backlog {
    const { log, source } = this.#context
    return new Backlog(log, current.source ?? source, current.lastId)
  }

  /**
   * For a replaced version: resolves to true when queries show all events up to `id`, and to false when this
   * version may apply events again. Rejects with GOETHE_FENCED if neither can happen.
   */
  async awaitReplacement(id: bigint, signal: AbortSignal): Promise<boolean> {
    for (let polls = 0; ; polls++) {
      const activity = await this.#watchReplacement(id, signal)
      if (activity !== 'moving') return activity === 'complete'
      await this.#pause(doubledMs(polls, firstPauseMs, pauseMsMax), signal)
    }
  }

  /** For `run`: resolves when this version may apply events again. Rejects as `awaitReplacement` does. */
  async awaitReturn(signal: AbortSignal): Promise<void> {
    while ((await this.#watchReplacement(undefined, signal)) !== undefined) {
      await this.#pause(runPauseMs, signal)
    }
  }

  /**
   * For an instance that cannot read an event: resolves to true when other instances have made queries show all events
   * up to `id`, and to false if they do not.
   */
  async awaitOthers(id: bigint, signal: AbortSignal): Promise<boolean> {
    const { model, options } = this.#context
    for (let polls = 0; ; polls++) {
      const versions = await model.versions()
      // The caller may be about to query a version that is not published yet.
      if (versions === undefined || versions.current.version < options.version) return false
      const activity = await this.#activityOf(versions, id, signal)
      if (activity !== 'moving') return activity === 'complete'
      await this.#pause(doubledMs(polls, firstPauseMs, pauseMsMax), signal)
    }
  }

  /** For an instance before an event of another release: resolves to true when the position moves, and to false if it does not. */
  async awaitMove({ lastId }: Progress, signal: AbortSignal): Promise<boolean> {
    for (let polls = 0; ; polls++) {
      if ((await this.#context.model.progress())?.lastId !== lastId) return true
      if (this.#hasStalledAt(String(lastId))) return false
      await this.#pause(doubledMs(polls, firstPauseMs, pauseMsMax), signal)
    }
  }

  /** Undefined if this version is no longer replaced. */
  async #watchReplacement(
    id: bigint | undefined,
    signal: AbortSignal,
  ): Promise<'complete' | 'moving' | undefined> {
    const { model, options, history, continuity } = this.#context
    const { store, version, rollBackAfterMs, onError } = options
    const versions = await model.versions()
    if (versions === undefined || !isReplaced(versions, version)) return undefined
    const activity = await this.#activityOf(versions, id, signal)
    if (activity !== 'stalled') return activity
    const stall =
      `Queries read version ${versions.current.version} of projection '${store.name}', which has not ` +
      `applied a waiting event for ${this.#stallMs} ms`
    if (rollBackAfterMs === undefined) {
      throw new GoetheError(
        'GOETHE_FENCED',
        `${stall}. Version ${version} is replaced, and applies no events. Call run() in the newer code. To ` +
          "return to this code, set 'rollBackAfterMs', or give it a higher 'version'",
      )
    }
    // If this version has no read model any more, it would start empty, and needs all events.
    if (model.isNew(versions)) await continuity.checkRebuild(versions.current)
    if (!(await model.rollBack(versions, history))) return 'moving'
    const notice = new GoetheError('GOETHE_FENCED', `${stall}, so version ${version} takes over`)
    onError(notice, { attempts: 0, delayMs: 0, event: undefined })
    return undefined
  }

  /** Without `id`, all events count. */
  async #activityOf(
    versions: Versions,
    id: bigint | undefined,
    signal: AbortSignal,
  ): Promise<Activity> {
    if (id !== undefined && versions.current.lastId >= id) return 'complete'
    const to = id === undefined ? undefined : id + 1n
    const next = await this.backlogOf(versions).first({ to, consistency: 'linearizable', signal })
    if (next === undefined) return 'complete'
    return this.#hasStalledAt(`${next.id} ${encodeVersions(versions)}`) ? 'stalled' : 'moving'
  }

  /** `key` names the state, and what waits. */
  #hasStalledAt(key: string): boolean {
    const nowMs = this.#elapsedMs()
    if (this.#standstill?.key !== key) this.#standstill = { key, sinceMs: nowMs }
    return nowMs - this.#standstill.sinceMs >= this.#stallMs
  }

  get #stallMs(): number {
    return this.#context.options.rollBackAfterMs ?? stallMsDefault
  }

  async #pause(delayMs: number, signal: AbortSignal): Promise<void> {
    await pause(this.#context.options.clock, delayMs, signal)
    if (signal.aborted) throw abortedError(signal)
  }
}

/** Whether `apply` has failed on an event of a newer schema version. `withSchemas` throws such errors. */
export function isOfNewerEvent(error: unknown): boolean {
  return error instanceof Error && error.name === 'SchemaError' && 'newerVersion' in error
}
