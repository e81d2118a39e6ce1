/**
 * The workers that take events on one log object or client. The log takes different queries under one name for a rolling
 * update, and skips the events of a worker that is not there yet. Within one program, that is a mistake.
 */
import type { AbortSignalLike } from '../api/abort-signal.js'
import { describeTopics } from '../arguments/cursor-topics.js'
import type { CheckedQuery } from '../arguments/event-query.js'
import { ArgumentError } from '../errors.js'

/** A worker with this among its options may have any `match`. It is for those that stand for different programs. */
export const anyMatch: object = { [Symbol.for('goethe.anyMatch')]: true }

export function hasAnyMatch(options: object): boolean {
  return Symbol.for('goethe.anyMatch') in options
}

interface OpenWorker {
  readonly query: string
  readonly signal: AbortSignalLike | undefined
}

export class OpenWorkers {
  readonly #byName = new Map<string, Set<OpenWorker>>()

  /** Returns the function that ends the entry. Throws ArgumentError if an open worker of the consumer has another query. */
  add(
    { topic, consumer }: { topic: string; consumer: string },
    match: CheckedQuery | undefined,
    signal: AbortSignalLike | undefined,
  ): () => void {
    const name = `${topic}:${consumer}`
    const workers = this.#byName.get(name) ?? new Set()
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
    this.#byName.set(name, workers.add(own))
    return () => {
      if (workers.delete(own) && workers.size === 0) this.#byName.delete(name)
    }
  }
}

/** The same for queries that differ only in their order, or in how they group their types. */
function textOf(match: CheckedQuery | undefined): string {
  const items = (match?.items ?? []).flatMap(({ types, tags }) => {
    const all = tags.map(({ text }) => text).sort()
    return (types ?? [undefined]).map((type) => JSON.stringify([type?.text, all]))
  })
  return [...new Set(items)].sort().join()
}
