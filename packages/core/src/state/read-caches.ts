/**
 * Owns the events that reads have left in memory. It hears of each change of stored events, and decides
 * what each cache must drop.
 */
import type { ByteCache } from '../byte-cache.js'
import type { Block } from '../format/block.js'
import type { BlockName } from '../format/commit-record.js'
import { AnswerCache } from './answer-cache.js'
import { BlockCache } from './block-cache.js'
import type { LabelAges } from './label-ages.js'
import { TopicCache } from './topic-cache.js'

export class ReadCaches {
  readonly topics: TopicCache
  readonly blocks: BlockCache
  readonly answers: AnswerCache

  constructor(memory: ByteCache, ages: LabelAges) {
    this.topics = new TopicCache(memory)
    this.blocks = new BlockCache(memory)
    this.answers = new AnswerCache(memory, ages)
  }

  /** A topic has a new last block. Answers know up to which id they are complete. */
  appended(block: Block): void {
    this.topics.noteBlock(block)
  }

  /** A block was replaced or removed. Answers stay: a merge changes no event, and readers skip trimmed ones. */
  rewritten(name: BlockName): void {
    this.topics.forget(name.topic)
    this.blocks.forget(name)
  }

  deleted(topic: string): void {
    this.topics.forget(topic)
  }

  /** The content of some events must go. Any answer may have them. */
  erased(): void {
    this.answers.forgetAll()
  }
}
