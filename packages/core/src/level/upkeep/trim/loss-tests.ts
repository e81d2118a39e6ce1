/**
 * Finds the cursors that lose an event. A topic may have a cursor for each user, with a query for that user's tag. So an
 * event is tested only for the cursors of its tags, and for those that need no tag.
 */
import type { LogEvent } from '../../../contract/api/log-event.js'
import { type HashedQuery, hashedLabels } from '../../../contract/cursor/hashed-query.js'

export type EventTest = (event: LogEvent) => boolean

export class LossTests<Loser> {
  readonly #ofAll: [Loser, EventTest][] = []
  readonly #byTag = new Map<string, [Loser, EventTest][]>()

  get isEmpty(): boolean {
    return this.#ofAll.length + this.#byTag.size === 0
  }

  /** `isLost` passes only events that match one of the queries, if there are any. */
  add(loser: Loser, queries: readonly HashedQuery[] | undefined, isLost: EventTest): void {
    const hashes = queries?.flatMap<string | undefined>(({ tagHashes }) => tagHashes)
    if (hashes === undefined || hashes.includes(undefined)) this.#ofAll.push([loser, isLost])
    else {
      for (const hash of new Set(hashes as string[])) {
        const tests = this.#byTag.get(hash) ?? []
        tests.push([loser, isLost])
        this.#byTag.set(hash, tests)
      }
    }
  }

  losersOf(event: LogEvent): Set<Loser> {
    const hashes = this.#byTag.size === 0 ? [] : hashedLabels(event).tags
    const losers = new Set<Loser>()
    for (const tests of [this.#ofAll, ...hashes.map((hash) => this.#byTag.get(hash) ?? [])])
      for (const [loser, isLost] of tests) if (isLost(event)) losers.add(loser)
    return losers
  }
}
