/**
 * The workers that take events on one log object or client. The log takes different queries or topics under one name for a
 * rolling update: it skips the events of a worker that is not there yet, or lets the second worker wait for the first one.
 * Within one program, that is a mistake.
 */
import type { AbortSignalLike } from '../api/abort-signal.js'
import {
  checkCursorTopics,
  describeTopics,
  isOverSeveral,
  shareTopic,
} from '../arguments/cursor-topics.js'
import type { CheckedQuery } from '../arguments/event-query.js'
import { ArgumentError } from '../errors.js'

/** A worker with this among its options may have any `match` and any topics. It is for those that stand for different programs. */
export const anyMatch: object = { [Symbol.for('goethe.anyMatch')]: true }

export function hasAnyMatch(options: object): boolean {
  return Symbol.for('goethe.anyMatch') in options
}

interface OpenWorker {
  readonly query: string
  readonly signal: AbortSignalLike | undefined
}

export class OpenWorkers {
  /** By the name of their consumer, and then by that of their topics. */
  readonly #byName = new Map<string, Map<string, Set<OpenWorker>>>()

  /**
   * Returns the function that ends the entry. Throws ArgumentError if an open worker of the consumer has another query, or
   * other topics that overlap with those of a worker that `mayInherit`.
   */
  add(
    { topic, consumer }: { topic: string; consumer: string },
    match: CheckedQuery | undefined,
    signal: AbortSignalLike | undefined,
    mayInherit: boolean,
  ): () => void {
    const byTopics = this.#byName.get(consumer) ?? new Map<string, Set<OpenWorker>>()
    const otherTopics = mayInherit ? overlapping(byTopics, topic) : undefined
    if (otherTopics !== undefined) {
      throw new ArgumentError(
        `Consumer '${consumer}' of ${describeTopics(topic)} would wait for the open worker with that name of ${describeTopics(otherTopics)}, ` +
          "because they share a topic. Give them different names, close the first one, or pass 'inheritProgress: false' to both",
      )
    }
    const workers = byTopics.get(topic) ?? new Set()
    const own = { query: textOf(match), signal }
    for (const other of workers) {
      if (other.signal?.aborted) workers.delete(other)
      else if (other.query === own.query) break
      else {
        throw new ArgumentError(
          `Consumer '${consumer}' of ${describeTopics(topic)} already has an open worker with another 'match', so ` +
            "each could skip the other's events. Give them different names, or close the first one",
        )
      }
    }
    this.#byName.set(consumer, byTopics.set(topic, workers.add(own)))
    return () => {
      if (!workers.delete(own) || workers.size > 0) return
      byTopics.delete(topic)
      if (byTopics.size === 0) this.#byName.delete(consumer)
    }
  }
}

/** Other topics of open workers that share a topic with these. */
function overlapping(byTopics: Map<string, Set<OpenWorker>>, topics: string): string | undefined {
  for (const [other, workers] of byTopics) {
    if (other === topics || !(isOverSeveral(other) || isOverSeveral(topics))) continue
    if (!shareTopic(checkCursorTopics(other).selector, checkCursorTopics(topics).selector)) continue
    if ([...workers].some(({ signal }) => signal?.aborted !== true)) return other
  }
  return undefined
}

/** The same for queries that differ only in their order, or in how they group their types. */
function textOf(match: CheckedQuery | undefined): string {
  const items = (match?.items ?? []).flatMap(({ types, tags }) => {
    const all = tags.map(({ text }) => text).sort()
    return (types ?? [undefined]).map((type) => JSON.stringify([type?.text, all]))
  })
  return [...new Set(items)].sort().join()
}
