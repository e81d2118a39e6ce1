/**
 * The first pass of a repair over the damaged store (`remains`). It collects the topics, the blocks and the highest id
 * that any entry mentions, so that later steps know what the log had even where the data itself is lost. A temporary
 * store keeps the results.
 */
import { isOverSeveral } from '../../../../contract/arguments/cursor-topics.js'
import { decodeCommit } from '../../../format/commit-record.js'
import { appendId, trailingId } from '../../../store/keyspace.js'
import type { BatchWriter } from '../../../store/batch-writer.js'
import { correctKey, isTopicName } from './damaged-keys.js'
import type { Rebuild } from './rebuild.js'
import { remainingCursor } from './remaining-cursor.js'
import { decodeRemnant, exists } from './remains.js'

const idMax = 2n ** 64n - 1n

export class Survey {
  readonly #scratch: BatchWriter
  readonly #reserved = new Set<string>()
  #lastTopic: string | undefined
  /** The highest id that the log is known to have assigned. */
  lastId = 0n
  /** The first of the events that the log had lost without notice, and that the repair brings back. */
  recoveredId: bigint | undefined

  constructor(scratch: BatchWriter) {
    this.#scratch = scratch
  }

  async run(rebuild: Rebuild, now: bigint): Promise<void> {
    const { remains, keyspaces } = rebuild
    const { commits, cursors, index, topics, producers, events } = keyspaces
    for await (const remnant of remains.scan(commits.range())) {
      const id = trailingId(remnant.key)
      const names = await decodeRemnant(remnant, decodeCommit)
      // A damaged key must not move all later ids into the future.
      if (id <= now || names?.length === 0) this.noteId(id)
      for (const { topic, lastId } of names ?? []) await this.#noteBlock(topic, lastId)
    }
    await this.#scratch.flush()
    for await (const remnant of remains.scan(cursors.range())) {
      const { topic } = cursors.names(remnant.key)
      const record = (await remainingCursor(rebuild, remnant))?.record
      // A consumer of several topics may have handled events beyond its position. `ahead` has their ids.
      if (record !== undefined) this.noteId(record.ahead?.spans.at(-1)?.to ?? record.id)
      if (!isOverSeveral(topic)) await this.#noteTopic(topic)
    }
    for await (const remnant of remains.scan(events.range())) {
      // A remnant is what the damaged files have of a key, which may also be its deletion.
      if (!exists(remnant)) continue
      // If no commit names this block, damage may have changed its key.
      const named = this.#scratch.store.keyspaces.events.key(
        remnant.key.subarray(events.prefix.length),
      )
      if ((await this.#scratch.store.get(named)) !== undefined) continue
      const { topic, id } = events.topicAndId(await correctKey(rebuild, remnant))
      await this.#noteBlock(topic, id)
    }
    for await (const { key } of remains.scan(index.range())) await this.#noteTopic(index.topic(key))
    for await (const { key } of remains.scan(topics.range()))
      await this.#noteTopic(topics.text(key))
    for await (const { key } of remains.scan(producers.range())) {
      await this.#noteTopic(producers.names(key).topic)
    }
    await this.#scratch.flush()
  }

  noteId(id: bigint): void {
    if (id > this.lastId) this.lastId = id
  }

  noteRecovered(id: bigint): void {
    if (id < (this.recoveredId ?? idMax)) this.recoveredId = id
  }

  async *topics(): AsyncGenerator<string, void, undefined> {
    const { store } = this.#scratch
    const { topics } = store.keyspaces
    for await (const [key] of store.scan(topics.range(), { keysOnly: true })) yield topics.text(key)
  }

  /** Takes the name for a new topic. Resolves with false if it is in use. */
  async reserveTopic(topic: string): Promise<boolean> {
    const { store } = this.#scratch
    const isKnown = (await store.get(store.keyspaces.topics.key(topic))) !== undefined
    if (isKnown || this.#reserved.has(topic)) return false
    this.#reserved.add(topic)
    return true
  }

  /** Counts the blocks of a topic that end between two ids, and finds the last one. */
  async blocksBetween(
    topic: string,
    afterId: bigint,
    beforeId: bigint = idMax,
  ): Promise<{ count: number; lastId: bigint | undefined }> {
    let count = 0
    let lastId: bigint | undefined
    for await (lastId of this.blockEnds(topic, afterId, beforeId)) count++
    return { count, lastId }
  }

  /** Yields the last ids of the blocks of a topic that end between two ids. */
  async *blockEnds(
    topic: string,
    afterId: bigint,
    beforeId: bigint,
  ): AsyncGenerator<bigint, void, undefined> {
    const range = { gt: this.#keyOf(topic, afterId), lt: this.#keyOf(topic, beforeId) }
    for await (const [key] of this.#scratch.store.scan(range, { keysOnly: true }))
      yield trailingId(key)
  }

  async #noteBlock(topic: string, lastId: bigint): Promise<void> {
    this.noteId(lastId)
    await this.#noteTopic(topic)
    await this.#scratch.put(this.#keyOf(topic, lastId))
  }

  async #noteTopic(topic: string): Promise<void> {
    if (topic === this.#lastTopic || !isTopicName(topic)) return
    this.#lastTopic = topic
    await this.#scratch.put(this.#scratch.store.keyspaces.topics.key(topic))
  }

  #keyOf(topic: string, lastId: bigint): Uint8Array {
    return appendId(this.#scratch.store.keyspaces.events.topicPrefix(topic), lastId)
  }
}
