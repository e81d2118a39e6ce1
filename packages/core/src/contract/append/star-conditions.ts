/**
 * Catches topic names in the conditions of appends and scheduled events in which a program has used '*' as a wildcard.
 * The check has to ask the log, so later appends wait behind it and keep their order. The engines make it, also for the
 * clients of a server.
 */
import type { AppendConditions } from '../api/append-api.js'
import type { ReadTopics } from '../api/read-api.js'
import { type StarLog, checkLookUp, isPattern } from '../read/star-topics.js'

const none: readonly ReadTopics[] = []

export class StarConditions {
  readonly #log: StarLog
  /** Settles when the last waiting append has begun, or has been refused. */
  #last: Promise<unknown> | undefined

  constructor(log: StarLog) {
    this.#log = log
  }

  /** The topics that `inTurn` must check, or undefined if the append can begin at once. */
  ofAppend(
    topic: string,
    options: AppendConditions | undefined,
  ): readonly ReadTopics[] | undefined {
    const patterns = patternsOf(topic, options)
    return patterns.length > 0 || this.#last !== undefined ? patterns : undefined
  }

  /** As `ofAppend`, for `appendAll`. */
  ofEntries(
    entries: readonly (AppendConditions & { topic: string })[],
  ): readonly ReadTopics[] | undefined {
    const patterns = Array.isArray(entries)
      ? entries.flatMap((entry) => patternsOf(entry?.topic, entry))
      : none
    return patterns.length > 0 || this.#last !== undefined ? patterns : undefined
  }

  /** Calls `close` once the appends that wait now have begun. It comes before the appends that are called later. */
  closeInTurn(close: () => Promise<void>): Promise<void> {
    return this.#last?.then(close) ?? close()
  }

  /** Checks the topics, and calls `append` once all earlier appends have begun. */
  async inTurn<Result>(
    patterns: readonly ReadTopics[],
    append: () => Promise<Result>,
  ): Promise<Result> {
    const checks = patterns.map(async (topics) => checkLookUp(this.#log, topics))
    const lock = Promise.withResolvers<void>()
    const ready = Promise.allSettled([this.#last, ...checks])
    this.#last = lock.promise
    await ready
    try {
      await Promise.all(checks)
    } finally {
      if (this.#last === lock.promise) this.#last = undefined
      lock.resolve()
    }
    // The next append resumes only after this one has begun.
    return append()
  }
}

/** The arguments have not been checked yet. */
function patternsOf(topic: string, options: AppendConditions | undefined): readonly ReadTopics[] {
  const { unless, schedule } = options ?? {}
  if (unless?.in === undefined && schedule === undefined) return none
  // A program that appends to a name with a star means its stars as they are.
  if (isPattern(topic)) return none
  const conditions = [
    unless,
    ...(Array.isArray(schedule) ? schedule.map((one) => one?.unless) : []),
  ]
  return conditions.flatMap((one) => (one?.in !== undefined && isPattern(one.in) ? [one.in] : []))
}
