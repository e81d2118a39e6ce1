/**
 * Finds the cursors that lose an event to a trim before they have handled it. A topic may have a cursor for each user,
 * with a query for that user's tag. So an event is tested only for the cursors of its tags, and for those that need no
 * tag.
 */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import { type HashedQuery, hashedLabels } from '../../../../contract/cursor/hashed-query.js'

export type EventTest = (event: LogEvent) => boolean

export class LossTests<Loser> {
  readonly #ofAll: [Loser, EventTest][] = []
  readonly #byTag = new Map<string, [Loser, EventTest][]>()

  get isEmpty(): boolean {
    return this.#ofAll.length + this.#byTag.size === 0
  }

  /** `isLost` passes only events that match one of the queries, if there are any. */
  add(loser: Loser, queries: readonly HashedQuery[] | undefined, isLost: EventTest): void {
    const items = queries?.flatMap(({ tagHashes }) => tagHashes) ?? [[]]
    if (items.some((hashes) => hashes.length === 0)) return void this.#ofAll.push([loser, isLost])
    const sizeOf = (hash: string): number => this.#byTag.get(hash)?.length ?? 0
    for (const hashes of items) {
      // A tag that many queries have, such as a tenant's, would bring many tests for each event.
      const hash = hashes.reduce((best, one) => (sizeOf(one) < sizeOf(best) ? one : best))
      this.#byTag.getOrInsert(hash, []).push([loser, isLost])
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
