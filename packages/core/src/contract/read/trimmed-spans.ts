/**
 * Remembers which ids trims have removed during one iteration of a read, so that the read can reject where it would
 * skip them. At its limit of spans for a topic, it extends the last one.
 */
import { trimmedSpansMax } from '../tuning.js'

/** A topic has lost all its events from one id through another. */
export interface TrimmedSpan {
  readonly firstId: bigint
  readonly lastId: bigint
}

export class TrimmedSpans {
  /** The spans of each topic ascend. */
  readonly #byTopic = new Map<string, TrimmedSpan[]>()
  #lowestId = 0n

  add(topic: string, span: TrimmedSpan): void {
    if (span.lastId < this.#lowestId) return
    const spans = this.#byTopic.getOrInsert(topic, [])
    const firstId = spans.length < trimmedSpansMax ? span.firstId : spans.pop()!.firstId
    spans.push({ firstId, lastId: span.lastId })
  }

  forget(topic: string): void {
    this.#byTopic.delete(topic)
  }

  /** Says that no later question concerns a lower id. */
  pass(id: bigint): void {
    if (id > this.#lowestId) this.#lowestId = id
    for (const [topic, spans] of this.#byTopic) {
      while (spans.length > 0 && spans[0]!.lastId < id) spans.shift()
      if (spans.length === 0) this.#byTopic.delete(topic)
    }
  }

  /** The topic's last removed id, or 0n. */
  lastIdOf(topic: string): bigint {
    return this.#byTopic.get(topic)?.at(-1)!.lastId ?? 0n
  }

  /** The first loss from one id through another, among the topics that count. */
  firstLoss(
    firstId: bigint,
    lastId: bigint,
    counts?: (topic: string) => boolean,
  ): { topic: string; id: bigint } | undefined {
    let first: { topic: string; id: bigint } | undefined
    for (const [topic, spans] of this.#byTopic) {
      const span = spans.find((one) => one.lastId >= firstId)
      if (span === undefined) continue
      const id = span.firstId > firstId ? span.firstId : firstId
      const isFirst = id <= lastId && (first === undefined || id < first.id)
      if (isFirst && counts?.(topic) !== false) first = { topic, id }
    }
    return first
  }
}
