/**
 * Keeps short topics in memory after they were read. An application that loads the events of an
 * order each time before it appends the next one then needs no read from the store.
 */
import type { ByteCache } from '../byte-cache.js'
import type { Block } from '../format/block.js'
import { JoinedBlocks } from '../format/joined-blocks.js'
import { shortTopicBytesMax, shortTopicEventsMax } from '../limits.js'
import type { TopicState } from './topic-state.js'
import type { LogEvent } from '../api/log-event.js'
import { SharedLoads } from './shared-loads.js'

/** About how much memory a topic takes besides its blocks. */
const bytesPerTopic = 500

export class TopicCache {
  /** The key of a topic is its name. Other texts among the keys have a colon, which no name has. */
  readonly #cache: ByteCache
  readonly #loading = new SharedLoads<JoinedBlocks | undefined>()

  constructor(cache: ByteCache) {
    this.#cache = cache
  }

  /**
   * The blocks of a topic. If they are not in memory, `read` reads them from the store; it resolves
   * with undefined if the topic is too long.
   */
  async load(
    topic: string,
    read: () => Promise<JoinedBlocks | undefined>,
  ): Promise<JoinedBlocks | undefined> {
    const known = this.#get(topic)
    if (known !== undefined) return known
    return this.#loading.run(topic, read, (blocks, isStale) => {
      if (blocks !== undefined && !isStale) this.#keep(topic, blocks)
      return blocks
    })
  }

  /** The blocks of a topic if they are in memory. */
  peek(topic: string): JoinedBlocks | undefined {
    return this.#get(topic)
  }

  /** Takes all blocks of a topic, which the caller has read in this turn. */
  set(topic: string, blocks: readonly Block[]): void {
    const joined = new JoinedBlocks(topic)
    joined.add(...blocks)
    this.#keep(topic, joined)
  }

  /** The events of a topic from an id on, if all of them are in memory. */
  events({ topic, lastId }: TopicState, firstId: bigint): LogEvent[] | undefined {
    const blocks = this.#get(topic)
    if (blocks?.lastId !== lastId) return undefined
    const { capacity } = blocks
    const events = blocks.decoded(firstId)
    if (blocks.capacity !== capacity) this.#keep(topic, blocks)
    return events
  }

  /** Takes note of a new block at the end of its topic. */
  noteBlock(block: Block): void {
    const { topic, lastId } = block
    this.#loading.invalidate(topic)
    const blocks = this.#get(topic)
    // A reader may have found the block before the store reported it.
    if (blocks === undefined || (blocks.lastId ?? 0n) >= lastId) return
    const { capacity } = blocks
    blocks.add(block)
    if (blocks.capacity !== capacity || isTooLong(blocks)) this.#keep(topic, blocks)
  }

  /** Events of the topic were removed or replaced. */
  forget(topic: string): void {
    this.#loading.invalidate(topic)
    this.#cache.delete(topic)
  }

  #get(topic: string): JoinedBlocks | undefined {
    return this.#cache.get(topic) as JoinedBlocks | undefined
  }

  #keep(topic: string, blocks: JoinedBlocks): void {
    if (isTooLong(blocks)) this.#cache.delete(topic)
    else this.#cache.set(topic, blocks, blocks.capacity + bytesPerTopic)
  }
}

/** True if there are too many events to keep them in memory. */
export function isTooLong({ events, bytes }: Pick<JoinedBlocks, 'events' | 'bytes'>): boolean {
  return events > shortTopicEventsMax || bytes > 2 * shortTopicBytesMax
}
