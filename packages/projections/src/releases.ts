/**
 * The releases of an application may run one version of a projection with different topics or queries, and share its
 * position. So the stored state lists them, and how far the read model has all events of each.
 *
 * - An instance refuses to start if the position has passed one of its events.
 * - It stops before an event that only another release reads, and waits until that release has applied it.
 * - If nobody does, the newest release goes on, and drops the other from the list. An older one keeps failing.
 *
 * A release's `source` is its topics and its query. `firstOnlyIn(log, source, others, range)` finds the first event
 * that this source selects and none of the others does.
 */
import { type BasicLogApi, GoetheError, type LogEvent, isGoetheError } from '@goethe/core'
import type { CheckedProjection } from './projection-options.js'
import type { Batch, ReadModel, Standing } from './read-model.js'
import { firstOnlyIn, isSameSource, trimmedOnlyIn } from './sources.js'
import type { Standby } from './standby.js'
import type { Progress, Release, Source } from './versions.js'

/** How long all releases count after a new one has started. Then only the last writer does. Each may cost a read for each transaction. */
const overlapMs = 86_400_000

interface ReleasesContext<Transaction> {
  readonly log: BasicLogApi
  readonly source: Source
  readonly options: CheckedProjection<Transaction>
  readonly model: ReadModel<Transaction>
  readonly standby: Standby<Transaction>
}

export class Releases<Transaction> {
  readonly #context: ReleasesContext<Transaction>
  /** Up to this id, the read model is known to have all events of this instance. */
  #checkedId = 0n

  constructor(context: ReleasesContext<Transaction>) {
    this.#context = context
  }

  /** Checks the read model, and then tells the other releases of this one. */
  async join(standing: Standing, signal: AbortSignal): Promise<Standing> {
    const { lastId } = standing.progress
    await this.check(standing.progress, signal)
    if (this.#listOf(standing.progress).some(this.#isThisRelease)) return standing
    return this.#context.model.note((stored) => ({ releases: this.#joined(stored, lastId) }))
  }

  /** Rejects if the position has passed an event that only this release reads. */
  async check(progress: Progress, signal: AbortSignal): Promise<void> {
    const { log, source, options } = this.#context
    const { lastId } = progress
    const all = this.#listOf(progress)
    // After the overlap, the stored list still tells how far this release has come.
    const storedId =
      (all.find(this.#isThisRelease) ?? progress.releases?.all.find(this.#isThisRelease))?.lastId ??
      0n
    const after =
      this.#checkedId > storedId && this.#checkedId <= lastId ? this.#checkedId : storedId
    if (options.skipTrimmed || after >= lastId) return
    const complete = all.filter((one) => one.lastId === lastId).map((one) => one.source)
    const range = { from: { after }, to: lastId + 1n, signal }
    const missed = await firstOnlyIn(log, source, complete, range)
    if (missed !== undefined) throw missedError(options.store.name, missed)
    const trimmed = await trimmedOnlyIn(log, source, complete, after)
    if (trimmed !== undefined) throw trimmedError(options.store.name, trimmed)
    this.#checkedId = lastId
  }

  /**
   * The leading events that this instance may apply, and the list to store with them. Resolves to undefined if
   * it has waited until another instance moved the position.
   */
  async admit(
    progress: Progress,
    given: readonly LogEvent[],
    signal: AbortSignal,
  ): Promise<Pick<Batch, 'events' | 'releases'> | undefined> {
    const { log, source, options, standby } = this.#context
    await this.check(progress, signal)
    const { sinceMs, all } = this.#joined(progress, progress.lastId)
    const isNewest = this.#isThisRelease(all.at(-1)!)
    const dropped = new Set<Release>()
    let events = given
    for (const other of all.filter((one) => !this.#isThisRelease(one))) {
      const range = { from: { after: progress.lastId }, to: events.at(-1)!.id, signal }
      const next = await firstOnlyIn(log, other.source, [source], range).catch((error: unknown) => {
        // The program may have lost its permission for a topic that it no longer reads.
        if (!isNewest || !isGoetheError(error, 'GOETHE_FORBIDDEN')) throw error
        return void dropped.add(other)
      })
      if (next === undefined) continue
      if (next.id > events[0]!.id) events = events.filter(({ id }) => id < next.id)
      else if (await standby.awaitMove(progress, signal)) return undefined
      else {
        const mayPass = isNewest || options.rollBackAfterMs !== undefined
        const error = waitingError(options.store.name, next, mayPass)
        if (!mayPass) throw error
        options.onError(error, { attempts: 0, delayMs: 0, event: undefined })
        dropped.add(other)
      }
    }
    const { id } = events.at(-1)!
    const kept = all
      .filter((one) => !dropped.has(one))
      .map((one) =>
        this.#isThisRelease(one) || one.lastId === progress.lastId ? { ...one, lastId: id } : one,
      )
    return { events, releases: kept.length > 1 ? { sinceMs, all: kept } : undefined }
  }

  /** The list with this release, which has all its events up to `lastId` if it is new. */
  #joined(progress: Progress, lastId: bigint): NonNullable<Progress['releases']> {
    const all = this.#listOf(progress)
    const nowMs = this.#nowMs()
    if (all.some(this.#isThisRelease)) return { sinceMs: progress.releases?.sinceMs ?? nowMs, all }
    return { sinceMs: nowMs, all: [...all, { source: this.#context.source, lastId }] }
  }

  /** The oldest comes first. An instance with Goethe 0.13 stores only its own source, so the others then fall behind. */
  #listOf({ releases, source = this.#context.source, lastId }: Progress): readonly Release[] {
    const writer = { source, lastId }
    if (releases === undefined || this.#nowMs() - releases.sinceMs >= overlapMs) return [writer]
    const { all } = releases
    const at = all.findIndex((one) => isSameSource(one.source, source))
    return at === -1 ? [writer, ...all] : all.with(at, writer)
  }

  readonly #isThisRelease = ({ source }: Release): boolean =>
    isSameSource(source, this.#context.source)

  #nowMs(): number {
    return Number(this.#context.options.clock.now() / 1_000_000n)
  }
}

function missedError(name: string, { topic, sequence }: LogEvent): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_NOT_FOUND',
    `Projection '${name}' lacks events such as event ${sequence} of topic '${topic}', because a release with other ` +
      "topics or another 'match' has passed them. Raise its 'version' to rebuild it, or pass 'skipTrimmed: true' if " +
      'earlier events do not matter',
    { details: { topic } },
  )
}

function trimmedError(name: string, topic: string): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_NOT_FOUND',
    `Projection '${name}' lacks the events that retention or a trim has removed from its added topic '${topic}'. ` +
      "If earlier events do not matter, pass 'skipTrimmed: true'",
    { details: { topic } },
  )
}

function waitingError(name: string, { topic, sequence }: LogEvent, mayPass: boolean): GoetheError {
  const outcome = mayPass
    ? "This instance goes on without it, so that release needs a higher 'version' if it returns"
    : 'Call run() in that release. This one takes over a day after that one has started. To return to it now, set ' +
      "'rollBackAfterMs', or give it a higher 'version'"
  return new GoetheError(
    'GOETHE_FENCED',
    `Only a release with other topics or another 'match' reads event ${sequence} of topic '${topic}' for projection ` +
      `'${name}', and has not applied it. ${outcome}`,
    { details: { topic } },
  )
}
