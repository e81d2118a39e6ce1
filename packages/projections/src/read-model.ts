import { GoetheError, type LogEvent } from '@goethe/core'
import { EndedTransaction, brokenError } from './ended-transaction.js'
import { stepsFor } from './event-steps.js'
import type { LogHistory } from './log-history.js'
import type { ProjectionStore } from './projection-store.js'
import type { CheckedProjection } from './projection-options.js'
import {
  type Progress,
  type Versions,
  decodeVersions,
  encodeVersions,
  isSamePosition,
  progressOf,
  withNew,
  withNextAsCurrent,
  withProgress,
} from './versions.js'

/** What one transaction does: the next state, and the steps that change the read model. */
interface Plan<Transaction> {
  readonly versions: Versions
  readonly steps: readonly ((transaction: Transaction) => unknown)[]
}

/** Where a version stands. */
export interface Standing {
  readonly progress: Progress
  /**
   * While the version is built beside the one that queries read: the id of the last event that this
   * one shows. Undefined once it is published.
   */
  readonly shownId: bigint | undefined
}

/** Successive events of the log. */
interface Batch {
  readonly events: readonly LogEvent[]
  readonly logId: string | undefined
  /** The point of the last event. */
  readonly point: string | undefined
  /** False for an event that only moves the position. */
  isOwn(event: LogEvent): boolean
  /** True if the version is complete once it has all that the former one shows. */
  readonly mayPublish: boolean
}

/** One version of a read model, in its store. Each method changes it in at most one transaction. */
export class ReadModel<Transaction> {
  readonly #store: ProjectionStore<Transaction>
  readonly #options: CheckedProjection<Transaction>
  readonly #isSeparate: boolean
  /** True until the store has noted that a transaction ended too early. */
  #mustMarkBroken = false

  constructor(options: CheckedProjection<Transaction>) {
    this.#options = options
    this.#store = options.store
    this.#isSeparate = options.store.separatesVersions === true || options.publish !== undefined
  }

  /** Undefined if this version did not begin yet. */
  async progress(): Promise<Progress | undefined> {
    const versions = decodeVersions(await this.#store.readState())
    return progressOf(versions, this.#options.version, this.#store.name)
  }

  /** Creates the read model if this version is new. */
  async begin(history: Pick<LogHistory, 'endId' | 'isWhole'>): Promise<Standing> {
    if (this.#mustMarkBroken) await this.#markBroken()
    const stored = decodeVersions(await this.#store.readState())
    if (this.#progress(stored)?.since !== undefined) return this.#standing(stored!)
    const since = String(await history.endId())
    const beganWhole = await history.isWhole()
    return this.#update((versions) => {
      const progress = this.#progress(versions)
      if (progress === undefined) return this.#creation(versions, { since, beganWhole })
      return { versions: withProgress(versions!, { since, ...progress }), steps: [] }
    })
  }

  /**
   * Applies the events after `checked`, the position that the caller has compared with the log. Changes
   * nothing if another instance has stored another position, which may be of another history.
   */
  apply({ events, logId, point, isOwn, mayPublish }: Batch, checked: Progress): Promise<Standing> {
    return this.#update((stored) => {
      const progress = this.#progressAt(stored, checked)
      if (progress === undefined) return undefined
      const left = events.filter(({ id }) => id > progress.lastId)
      if (left.length === 0) return undefined
      const { id: lastId, topic, sequence } = left.at(-1)!
      const versions = withProgress(stored!, {
        ...progress,
        lastId,
        last: { topic, sequence, logId, point },
      })
      const plan = { versions, steps: stepsFor(left.filter(isOwn), this.#options) }
      return (mayPublish ? this.#publication(plan, lastId) : undefined) ?? plan
    })
  }

  /**
   * Lets queries read this version, unless the former one shows events that it lacks, or the stored
   * position is not `checked`. The version needs no event between that position and `readId`.
   */
  publish(checked: Progress, readId: bigint): Promise<Standing> {
    return this.#update((versions) => {
      if (this.#progressAt(versions, checked) === undefined) return undefined
      const { lastId } = checked
      return this.#publication(
        { versions: versions!, steps: [] },
        lastId > readId ? lastId : readId,
      )
    })
  }

  #publication(
    { versions, steps }: Plan<Transaction>,
    completeId: bigint,
  ): Plan<Transaction> | undefined {
    if (!this.#isNext(versions) || versions.current.lastId > completeId) return undefined
    return { versions: withNextAsCurrent(versions), steps: [...steps, ...this.#published] }
  }

  /** The first version of all is published at once, because there is nothing else to read. */
  #creation(
    versions: Versions | undefined,
    start: Pick<Progress, 'since' | 'beganWhole'>,
  ): Plan<Transaction> {
    const { version, create } = this.#options
    const created = withNew(versions, { version, lastId: 0n, ...start }, this.#isSeparate)
    const steps = create === undefined ? [] : [create]
    return {
      versions: created,
      steps: created.next === undefined ? [...steps, ...this.#published] : steps,
    }
  }

  get #published(): Plan<Transaction>['steps'] {
    const { publish } = this.#options
    return publish === undefined ? [] : [publish]
  }

  #isNext(versions: Versions | undefined): boolean {
    return versions?.next?.version === this.#options.version
  }

  #progress(versions: Versions | undefined): Progress | undefined {
    const progress = progressOf(versions, this.#options.version, this.#store.name)
    if (progress?.isBroken === true) throw brokenError(this.#store.name)
    return progress
  }

  #standing(versions: Versions): Standing {
    const shownId = this.#isNext(versions) ? versions.current.lastId : undefined
    return { progress: this.#progress(versions)!, shownId }
  }

  /** The stored progress, if it is at `checked`. Throws if it is before an event that was applied. */
  #progressAt(versions: Versions | undefined, checked: Progress): Progress | undefined {
    const progress = this.#progress(versions)
    if (progress !== undefined && progress.lastId >= checked.lastId) {
      return isSamePosition(progress, checked) ? progress : undefined
    }
    throw new GoetheError(
      'GOETHE_FENCED',
      `Somebody has moved projection '${this.#store.name}' back before event ${checked.lastId}, for example by ` +
        'restoring a backup of its database; the next attempt continues from there',
    )
  }

  async #update(
    plan: (versions: Versions | undefined) => Plan<Transaction> | undefined,
  ): Promise<Standing> {
    const { version } = this.#options
    let versions: Versions | undefined
    try {
      await this.#store.update((state) => {
        const stored = decodeVersions(state)
        const planned = plan(stored)
        versions = planned?.versions ?? stored
        if (planned === undefined) return undefined
        const unfinishedState = this.#brokenState(stored)
        return {
          version,
          steps: planned.steps,
          state: encodeVersions(planned.versions),
          unfinishedState,
        }
      })
    } catch (error) {
      if (!(error instanceof EndedTransaction)) throw error
      // Another attempt would repeat the statements that took effect outside the transaction.
      await this.#markBroken()
      throw brokenError(this.#store.name)
    }
    return this.#standing(versions!)
  }

  async #markBroken(): Promise<void> {
    const { version } = this.#options
    this.#mustMarkBroken = true
    await this.#store.update((state) => {
      return { version, steps: [], state: this.#brokenState(decodeVersions(state)) }
    })
    this.#mustMarkBroken = false
  }

  #brokenState(versions: Versions | undefined): string {
    const { version } = this.#options
    const progress = progressOf(versions, version, this.#store.name)
    const broken = { version, lastId: 0n, ...progress, isBroken: true }
    return encodeVersions(
      progress === undefined
        ? withNew(versions, broken, this.#isSeparate)
        : withProgress(versions!, broken),
    )
  }
}
