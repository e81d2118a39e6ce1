/**
 * Checks that the log continues where a read model ends, so that the projection skips no event without notice. Two
 * things can break that. The log may have been restored or replaced, so that it has another history than the applied
 * events. Or a trim, retention or a deletion may have left a gap before the next event.
 *
 * `Progress` is the stored position: `lastId` and `last` name the last applied event. `since` is where the topics ended
 * when the version began, and it needs no event that was trimmed by then. With `beganWhole`, no event that was trimmed
 * by then came after one that was left, so each gap is a new one.
 */
import { GoetheError, type LogEvent } from '@goethe/core'
import type { LogHistory } from './log-history.js'
import type { CheckedProjection } from './projection-options.js'
import type { Progress } from './versions.js'
import type { ProjectionHold } from './hold.js'

interface ContinuityContext extends Pick<
  CheckedProjection<unknown>,
  'match' | 'skipTrimmed' | 'onError'
> {
  readonly name: string
  readonly history: LogHistory
  readonly hold?: Pick<ProjectionHold, 'excusesTrims' | 'checked'>
  readonly isOfOneTopic: boolean
  storedProgress(): Promise<Progress | undefined>
}

/** Events that were removed before the projection applied them. */
interface Gap {
  readonly topic: string
  /** False if the projection may have needed none of them. */
  readonly isCertain: boolean
}

export class Continuity {
  readonly #context: ContinuityContext
  /** The position at which `onError` has heard of a possible gap. */
  #warnedId: bigint | undefined

  constructor(context: ContinuityContext) {
    this.#context = context
  }

  /** Rejects if the log was restored without the last applied event, replaced, or repaired around it. */
  async checkLog(progress: Progress): Promise<'known' | 'deleted'> {
    const status = await this.#context.history.checkpointStatus(progress)
    if (status !== 'foreign') return status
    throw foreignError(this.#context.name, progress)
  }

  /** Rejects if a new version may lack events that the earlier one has applied. */
  async checkRebuild(earlier: Progress): Promise<void> {
    const { history, name, match, skipTrimmed } = this.#context
    if (skipTrimmed || earlier.lastId === 0n) return
    const topic = await history.trimmedSource(match, earlier)
    if (topic === undefined) return
    throw new GoetheError(
      'GOETHE_EVENT_NOT_FOUND',
      `A rebuild of projection '${name}' would lack the events that retention or a trim has removed from topic ` +
        `'${topic}', so version ${earlier.version} stays as it is. If the remaining events are enough, or if 'create' ` +
        "copies the older rows, pass 'skipTrimmed: true'",
      { details: { topic } },
    )
  }

  /** Rejects if a projection with an empty store would lack events. `onError` hears of a loss that is only possible. */
  async checkFirstBuild(): Promise<void> {
    const { history, name, match, skipTrimmed } = this.#context
    if (skipTrimmed) return
    const topic = await history.trimmedSource(match)
    if (topic === undefined) {
      // A new kind of event beside a trimmed queue looks the same, so this must not stop the projection.
      const possible = match && (await history.possibleSource(match))
      if (possible !== undefined) this.#warn({ topic: possible, isCertain: false })
      return
    }
    throw new GoetheError(
      'GOETHE_EVENT_NOT_FOUND',
      `Projection '${name}' has an empty store, and would lack the events that retention or a trim has removed from ` +
        `topic '${topic}'. Restore its store. If the remaining events are enough, pass 'skipTrimmed: true'`,
      { details: { topic } },
    )
  }

  /**
   * Returns the point in the log's history to store with a batch. Rejects if its events do not continue the history of
   * the read model.
   */
  async pointOf(events: readonly LogEvent[], progress: Progress): Promise<string> {
    const { history, name } = this.#context
    const event = events.at(-1)!
    const { includes, point } = await history.compare(progress, event.id)
    if (includes === false) throw foreignError(name, progress)
    // Two copies of a log without histories may have the same sequences.
    if (includes !== true) await this.checkLog(progress)
    // A log gives a point for any id, and another copy may have taken its address since the read.
    if (!(await history.hasHad(event))) throw replacedError(name, event)
    // A repaired log and an intact copy have the same last event.
    const placeholder = events.find(({ redacted }) => redacted?.lost === true)
    if (placeholder !== undefined && (await history.hasOriginalOf(placeholder)))
      throw replacedError(name, placeholder)
    return point
  }

  /**
   * Rejects if events between the position and these ones were removed. Call this between reading events and applying
   * them, and without events at the end of a read.
   */
  async check(progress: Progress, events: readonly LogEvent[]): Promise<void> {
    const { name, storedProgress } = this.#context
    const next = events.filter(({ id }) => id > progress.lastId)
    if (next.length === 0 && events.length > 0) return
    const gap = await this.#gapBefore(progress, next)
    this.#context.hold?.checked()
    if (gap === undefined) return
    // Another instance may have applied the events in time.
    const stored = await storedProgress()
    if (stored !== undefined && stored.lastId > progress.lastId) return this.check(stored, events)
    if (gap.isCertain) throw gapError(name, gap)
    if (this.#warnedId === progress.lastId) return
    this.#warn(gap)
    this.#warnedId = progress.lastId
  }

  #warn(gap: Gap): void {
    const { name, onError } = this.#context
    onError(gapError(name, gap), { attempts: 0, delayMs: 0, event: undefined })
  }

  async #gapBefore(progress: Progress, next: readonly LogEvent[]): Promise<Gap | undefined> {
    const { history, match, skipTrimmed, isOfOneTopic } = this.#context
    const { lastId, last, since, beganWhole } = progress
    if (!skipTrimmed && match === undefined) {
      const expired = next.find(({ redacted }) => redacted?.expired)?.topic
      // A removal may have come between the check of an empty read model and its first read.
      const topic =
        expired ?? (lastId === 0n && next.length > 0 ? await history.trimmedTopic() : undefined)
      if (topic !== undefined) return { topic, isCertain: true }
    }
    // For a whole topic, sequences prove it, unless they have begun again after a deletion.
    const canCompareSequences =
      isOfOneTopic && match === undefined && last !== undefined && next.length > 0
    const isConsecutive =
      canCompareSequences && next.every(({ sequence }, at) => sequence === last.sequence + 1 + at)
    if (isConsecutive && (skipTrimmed || (await history.deletedAfter(lastId - 1n)) === undefined))
      return undefined
    const sinceId = beganWhole === true && lastId > 0n ? lastId : BigInt(since ?? 0)
    // Without a query, a hold lets no event go that is not applied, so a trim means that somebody has released it.
    // `excusesTrims` is true if the hold is older than the trims since the last check.
    const allowsTrims = skipTrimmed || (match !== undefined && this.#context.hold?.excusesTrims)
    const [status, trimmed] = await Promise.all([
      this.checkLog(progress),
      allowsTrims ? undefined : history.trimmedAfter(lastId > sinceId ? lastId : sinceId),
    ])
    if (skipTrimmed) return undefined
    if (trimmed !== undefined) return { topic: trimmed, isCertain: match === undefined }
    if (isOfOneTopic && status === 'deleted') return { topic: last!.topic, isCertain: false }
    if (canCompareSequences) return { topic: last.topic, isCertain: !isConsecutive }
    // Deletions are checked last, because a deletion begins as a trim, and ends with the record that tells of it.
    const beganId = BigInt(since ?? 0)
    const deleted = await history.deletedAfter(lastId > beganId ? lastId : beganId)
    return deleted === undefined ? undefined : { topic: deleted, isCertain: false }
  }
}

function foreignError(name: string, { lastId }: Progress): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_NOT_FOUND',
    `Projection '${name}' has applied event ${lastId}, which this log does not have in that place: the log ` +
      "was restored, replaced or repaired. Give the projection a higher 'version' to rebuild it",
  )
}

function replacedError(name: string, { id }: LogEvent): GoetheError {
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    `Projection '${name}' has read event ${id}, which this log does not have: the log was restored or ` +
      'replaced meanwhile. The projection has not applied that event, and its next attempt reads again',
  )
}

function gapError(name: string, { topic, isCertain }: Gap): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_NOT_FOUND',
    `Projection '${name}' ${isCertain ? 'has' : 'may have'} missed events that were removed from topic ` +
      `'${topic}'. Set 'skipTrimmed' to accept that, and also a higher 'version' to build it from the rest. ` +
      '{ hold: true } prevents such trims',
    { details: { topic } },
  )
}
