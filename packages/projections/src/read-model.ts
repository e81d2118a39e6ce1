/**
 * Decides what each transaction of a projection does: create a version of the read model, apply events, publish the
 * version, or roll back to it. Each decision is made inside the transaction, from the stored state, so several
 * instances can run at once. A step is one call of the program's `create`, `apply`, `applyRedacted` or `publish`.
 *
 * The state has a `Progress` for each version. Queries read `current`, while `next` is built beside it until it is
 * published. `kept` has the replaced versions that `mayReturn` in a rollback. A version is *broken* if the program has
 * ended a transaction itself, so that the read model may have changes that its position does not count.
 */
import { GoetheError, type LogEvent } from '@goethe/core'
import { EndedTransaction, brokenError } from './ended-transaction.js'
import { stepsFor } from './event-steps.js'
import type { LogHistory } from './log-history.js'
import type { ProjectionStore } from './projection-store.js'
import type { CheckedProjection } from './projection-options.js'
import {
  type Progress,
  ReplacedError,
  type Source,
  type Versions,
  activeProgress,
  decodeVersions,
  encodeVersions,
  hasSameReleases,
  isReplaced,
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
export interface Batch {
  readonly events: readonly LogEvent[]
  /** What the state says after these events about the releases of the application that share this version. */
  readonly releases: Progress['releases']
  readonly logId: string | undefined
  /** The point of the last event in the log's history. */
  readonly point: string | undefined
  /** False for an event that only moves the position. */
  shouldApply(event: LogEvent): boolean
  /** True if the version is complete once it has all that the former one shows. */
  readonly mayPublish: boolean
}

/** The end of the topics when a version began, and whether trims had left no gap between their events by then. */
type Start = Pick<Progress, 'since' | 'beganWhole'>
type History = Pick<LogHistory, 'endId' | 'isWhole'>

/** One version of a read model, in its store. Each method changes it in at most one transaction. */
export class ReadModel<Transaction> {
  /** The last event for which this instance has begun to change the read model. */
  ownLastId: bigint | undefined
  readonly #store: ProjectionStore<Transaction>
  readonly #options: CheckedProjection<Transaction>
  /** True if a new version can be built beside the one that queries read. */
  readonly #isSeparate: boolean
  /** What the stored progress tells other versions about this one. */
  readonly #traits: Pick<Progress, 'mayReturn' | 'hold'> & { source: Source }
  /** True until the store has noted that a transaction ended too early. */
  #mustMarkBroken = false

  constructor(options: CheckedProjection<Transaction>, source: Source) {
    const { rollBackAfterMs, hold } = options
    this.#traits = {
      source,
      ...(rollBackAfterMs !== undefined && { mayReturn: true }),
      ...(hold !== undefined && { hold }),
    }
    this.#options = options
    this.#store = options.store
    this.#isSeparate = options.store.separatesVersions === true || options.publish !== undefined
  }

  /** Undefined if no version has begun yet. */
  async versions(): Promise<Versions | undefined> {
    return decodeVersions(await this.#store.readState())
  }

  /** Undefined if this version did not begin yet. */
  async progress(): Promise<Progress | undefined> {
    return progressOf(await this.versions(), this.#options.version, this.#store.name)
  }

  /** Reads how far other instances have come, without a transaction. It rejects where `apply` would. */
  async standingSince(checked: Progress): Promise<Standing> {
    const versions = await this.versions()
    this.#progressAt(versions, checked)
    return this.#standing(versions!)
  }

  /** Creates the read model if this version is new. Before that, `check` gets the version that queries read. */
  async begin(
    history: History,
    check: (current: Progress | undefined, isRebuild: boolean) => Promise<void>,
  ): Promise<Standing> {
    if (this.#mustMarkBroken) await this.#markBroken()
    const stored = await this.versions()
    const { since, mayReturn } = this.#progress(stored) ?? {}
    await check(stored?.current, stored !== undefined && this.isNew(stored))
    const isNoted = mayReturn === true || this.#traits.mayReturn === undefined
    if (since !== undefined && isNoted) return this.#standing(stored!)
    const start = await startIn(history)
    return this.#update((versions) => {
      const progress = this.#progress(versions)
      if (progress === undefined) return this.#resumeOrCreate(versions, start)
      const { source, ...traits } = this.#traits
      const noted = { since: start.since, source, ...progress, ...traits }
      return { versions: withProgress(versions!, noted), steps: [] }
    })
  }

  /** Changes fields of the stored progress, and leaves the read model as it is. */
  note(change: (stored: Progress) => Partial<Progress>): Promise<Standing> {
    return this.#update((versions) => {
      const progress = this.#progress(versions)
      if (progress === undefined) throw movedBackError(this.#store.name, 0n)
      return { versions: withProgress(versions!, { ...progress, ...change(progress) }), steps: [] }
    })
  }

  /** True if this version has no read model, so that it would start empty. */
  isNew({ current, next, kept = [] }: Versions): boolean {
    return ![current, next, ...kept].some((one) => one?.version === this.#options.version)
  }

  /** Lets this replaced version apply events again. Resolves to false if the state is no longer `stalled`. */
  async rollBack(stalled: Versions, history: History): Promise<boolean> {
    const start = await startIn(history)
    let isStalled = false
    await this.#change((versions) => {
      isStalled = versions !== undefined && encodeVersions(versions) === encodeVersions(stalled)
      return isStalled ? this.#resumeOrCreate(versions, start) : undefined
    })
    return isStalled
  }

  /**
   * Applies the events after `checked`, the position that the caller has compared with the log. Changes
   * nothing if another instance has stored another position, which may be of another history, or if a release has joined.
   */
  apply(batch: Batch, checked: Progress): Promise<Standing> {
    const { events, releases, logId, point, shouldApply, mayPublish } = batch
    return this.#update((stored) => {
      const progress = this.#progressAt(stored, checked)
      if (progress === undefined || !hasSameReleases(progress, checked)) return undefined
      const left = events.filter(({ id }) => id > progress.lastId)
      if (left.length === 0) return undefined
      const { id: lastId, topic, sequence } = left.at(-1)!
      this.ownLastId = lastId
      const versions = withProgress(stored!, {
        ...progress,
        ...this.#traits,
        releases,
        lastId,
        last: { topic, sequence, logId, point },
      })
      const plan = { versions, steps: stepsFor(left.filter(shouldApply), this.#options) }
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
    return { versions: withNextAsCurrent(versions), steps: [...steps, ...this.#publishSteps] }
  }

  /** A version whose read model was kept continues from its position. Any other one starts empty. */
  #resumeOrCreate(versions: Versions | undefined, start: Start): Plan<Transaction> {
    const kept = versions?.kept?.find(({ version }) => version === this.#options.version)
    if (kept === undefined || !this.#isSeparate) return this.#creation(versions, start)
    return { versions: withNew(versions, kept, true), steps: [] }
  }

  /** The first version of all is published at once, because there is nothing else to read. */
  #creation(versions: Versions | undefined, start: Start): Plan<Transaction> {
    const { version, create } = this.#options
    const progress = { version, lastId: 0n, ...start, ...this.#traits }
    const created = withNew(versions, progress, this.#isSeparate)
    const steps = create === undefined ? [] : [create]
    return {
      versions: created,
      steps: created.next === undefined ? [...steps, ...this.#publishSteps] : steps,
    }
  }

  get #publishSteps(): Plan<Transaction>['steps'] {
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
    if (progress === undefined && versions !== undefined) {
      throw new ReplacedError(this.#store.name, this.#options.version, versions)
    }
    throw movedBackError(this.#store.name, checked.lastId)
  }

  async #update(
    plan: (versions: Versions | undefined) => Plan<Transaction> | undefined,
  ): Promise<Standing> {
    return this.#standing((await this.#change(plan))!)
  }

  /** Runs one transaction, and resolves to the state after it. */
  async #change(
    plan: (versions: Versions | undefined) => Plan<Transaction> | undefined,
  ): Promise<Versions | undefined> {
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
    return versions
  }

  async #markBroken(): Promise<void> {
    const { version } = this.#options
    this.#mustMarkBroken = true
    await this.#store.update((state) => {
      const versions = decodeVersions(state)
      // The mark of a replaced version would displace the version that has replaced it.
      if (versions !== undefined && isReplaced(versions, version)) return undefined
      return { version, steps: [], state: this.#brokenState(versions) }
    })
    this.#mustMarkBroken = false
  }

  #brokenState(versions: Versions | undefined): string {
    const { version } = this.#options
    const progress = activeProgress(versions, version)
    const broken = { version, lastId: 0n, ...progress, isBroken: true }
    return encodeVersions(
      progress === undefined
        ? withNew(versions, broken, this.#isSeparate)
        : withProgress(versions!, broken),
    )
  }
}

function movedBackError(name: string, lastId: bigint): GoetheError {
  return new GoetheError(
    'GOETHE_FENCED',
    `Somebody has moved projection '${name}' back before event ${lastId}, for example by ` +
      'restoring a backup of its database; the next attempt continues from there',
  )
}

async function startIn(history: History): Promise<Required<Start>> {
  return { since: String(await history.endId()), beganWhole: await history.isWhole() }
}
