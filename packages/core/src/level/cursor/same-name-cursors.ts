/** Finds the cursors that share a consumer's name. A program that changes its topics leaves such cursors behind. */
import {
  type CursorTopics,
  checkCursorTopics,
  isOverSeveral,
  nameOfPrefix,
  shareTopic,
} from '../../contract/arguments/cursor-topics.js'
import type { CheckedTopics } from '../../contract/arguments/position.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import type { CursorContext } from './cursor-context.js'

export interface SameNameCursor {
  readonly topics: CursorTopics
  readonly record: CursorRecord
}

/** True for a record that only has a session or settings so far. */
export function hasNoPosition({ updatedAt, sequence }: CursorRecord): boolean {
  return updatedAt === 0n && sequence === 0
}

/**
 * True for the record of a cursor that still waits to inherit the progress of such earlier cursors. So far, it only
 * tells where its added topics start.
 */
export function waitsToInherit(record: CursorRecord): boolean {
  return hasNoPosition(record) && record.inherited !== undefined
}

/** It remembers what it has read, so each call of the log needs its own. */
export class SameNameCursors {
  readonly #context: Pick<CursorContext, 'store' | 'cursors'>
  readonly #records = new Map<string, CursorRecord | undefined>()
  /** The names of the topics of all cursors over several topics, by consumer. */
  #several: Map<string, string[]> | undefined

  constructor(context: Pick<CursorContext, 'store' | 'cursors'>) {
    this.#context = context
  }

  /** The cursor with exactly these topics, if it has a position. */
  async one(topics: string, consumer: string): Promise<SameNameCursor | undefined> {
    const record = await this.#record(topics, consumer)
    // A record with a `report` stands for a projection, and for no cursor.
    if (record === undefined || hasNoPosition(record) || record.report !== undefined)
      return undefined
    return { topics: checkCursorTopics(topics), record }
  }

  /** The cursors with a position that read at least one of these topics. */
  async all(selector: CheckedTopics, consumer: string): Promise<SameNameCursor[]> {
    const singles = await this.#singleTopics(selector, consumer)
    return [
      ...(await this.#read(singles, consumer)),
      ...(await this.overSeveral(selector, consumer)),
    ]
  }

  /** Like `all`, without the cursors of a single topic. */
  async overSeveral(selector: CheckedTopics, consumer: string): Promise<SameNameCursor[]> {
    return this.#read(await this.#severalTopics(selector, consumer), consumer)
  }

  /** The names of the topics of the cursors that hold at least one of these topics. A hold needs no position. */
  async holding(selector: CheckedTopics, consumer: string): Promise<string[]> {
    const singles = await this.#singleTopics(selector, consumer)
    const found: string[] = []
    for (const name of [...singles, ...(await this.#severalTopics(selector, consumer))])
      if ((await this.#record(name, consumer))?.hold) found.push(name)
    return found
  }

  async #record(topics: string, consumer: string): Promise<CursorRecord | undefined> {
    const name = `${topics}:${consumer}`
    if (!this.#records.has(name))
      this.#records.set(name, await this.#context.cursors.read(topics, consumer))
    return this.#records.get(name)
  }

  async #severalTopics(selector: CheckedTopics, consumer: string): Promise<string[]> {
    // The names of all cursors over several topics begin like that of the empty prefix.
    this.#several ??= await this.#scan(nameOfPrefix(''))
    const names = this.#several.get(consumer) ?? []
    return names.filter((name) => shareTopic(checkCursorTopics(name).selector, selector))
  }

  async #singleTopics(selector: CheckedTopics, consumer: string): Promise<readonly string[]> {
    if (selector.type === 'topic') return [selector.topic]
    if (selector.type === 'list') return selector.topics
    const names = (await this.#scan(selector.prefix)).get(consumer) ?? []
    return names.filter((name) => !isOverSeveral(name))
  }

  async #read(names: readonly string[], consumer: string): Promise<SameNameCursor[]> {
    const found: SameNameCursor[] = []
    for (const name of names) {
      const sameNameCursor = await this.one(name, consumer)
      if (sameNameCursor !== undefined) found.push(sameNameCursor)
    }
    return found
  }

  async #scan(start: string): Promise<Map<string, string[]>> {
    const { store } = this.#context
    const { cursors } = store.keyspaces
    const byConsumer = new Map<string, string[]>()
    for await (const [key] of store.scan(cursors.rangeOf(start))) {
      const { topic, name } = cursors.names(key)
      byConsumer.getOrInsert(name, []).push(topic)
    }
    return byConsumer
  }
}
