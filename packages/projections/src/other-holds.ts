/**
 * Moves and removes the holding cursors that other releases of the application have left for this projection.
 *
 * Each set of topics has its own cursor, so a release with other topics leaves a bounded hold behind when it stops.
 * That hold would keep applied events beyond their retention. So it follows the position that the projection's state
 * stores for its release, and is deleted when the state drops that release. A hold without bounds stays, because
 * somebody has asked for it.
 */
import { type BasicLogApi, isGoetheError } from '@goethe/core'
import { holdTopicsOf } from './hold-topics.js'
import type { Progress, Release, Source } from './versions.js'

export class OtherHolds {
  readonly #log: BasicLogApi
  readonly #ownTopics: string | undefined
  readonly #name: string
  /** The names of the topics whose cursors may exist. */
  readonly #otherTopics = new Set<string>()

  constructor(log: BasicLogApi, source: Source, name: string) {
    this.#log = log
    this.#ownTopics = holdTopicsOf(source)
    this.#name = name
  }

  get mayExist(): boolean {
    return this.#otherTopics.size > 0
  }

  /** Call this before a transaction that may drop a release. */
  note({ releases }: Progress): void {
    for (const { source } of releases?.all ?? []) {
      const name = holdTopicsOf(source)
      if (name !== undefined && name !== this.#ownTopics) this.#otherTopics.add(name)
    }
  }

  /** Call this only while no other version is built, because that one may share a cursor. */
  async follow({ releases, source, lastId }: Progress): Promise<void> {
    const all = releases?.all ?? (source === undefined ? [] : [{ source, lastId }])
    for (const topic of this.#otherTopics) {
      const users = all.filter((one) => holdTopicsOf(one.source) === topic)
      try {
        await this.#moveOrDelete(topic, users)
      } catch (error) {
        // The program may have lost its permission for a topic that it does not read.
        if (!isGoetheError(error, 'GOETHE_FORBIDDEN')) throw error
      }
      if (users.length === 0) this.#otherTopics.delete(topic)
    }
  }

  async #moveOrDelete(topic: string, users: readonly Release[]): Promise<void> {
    const cursors = await this.#log.cursors({ topic })
    const found = cursors.find((one) => one.topic === topic && one.consumer === this.#name)
    if (found?.boundedHold !== true) return
    if (users.length === 0) return await this.#log.cursor(topic, this.#name).delete()
    const { source, lastId } = users.reduce((one, other) =>
      other.lastId < one.lastId ? other : one,
    )
    const match = users.length === 1 ? source.match : undefined
    await this.#log.cursor(source.topics, this.#name, { match }).seek({ after: lastId })
  }
}
