import { type TopicFilter, matches } from './recent.js'

/** A reader that has missed more erasures assumes that its topics have changed. One write may erase in 128 topics. */
const rememberedMax = 1024

/** A ring buffer of the topics with recent redactions or deletions. Readers drop what they have read ahead of these. */
export class ErasedTopics {
  /** Grows with each erasure. */
  count = 0
  readonly #topics: string[] = []

  note(topic: string): void {
    this.#topics[this.count++ % rememberedMax] = topic
  }

  /** Any topic may have changed. */
  noteAll(): void {
    this.count += rememberedMax + 1
  }

  /** Whether one of these topics may have changed since `count` had this value. */
  hasSince(count: number, filter: TopicFilter): boolean {
    if (this.count - count > rememberedMax) return true
    for (let at = count; at < this.count; at++) {
      if (matches(filter, this.#topics[at % rememberedMax]!)) return true
    }
    return false
  }
}
