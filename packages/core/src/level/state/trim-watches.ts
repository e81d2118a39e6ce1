/**
 * Tells running reads which ranges of ids (spans) trims remove meanwhile, so that a read can reject instead of skipping
 * events. See read-gaps.ts in the contract.
 */
import { type TrimmedSpan, TrimmedSpans } from '../../contract/read/trimmed-spans.js'
import { type TopicFilter, matches } from './recent.js'

export interface TrimWatch {
  readonly spans: TrimmedSpans
  close(): void
}

export class TrimWatches {
  /** The watches by their topic, so that many readers of other topics cost a trim nothing. Those of several have ''. */
  readonly #watches = new Map<string, Map<TrimmedSpans, TopicFilter>>()
  readonly #announced = new Map<string, { throughId: bigint; spans: readonly TrimmedSpan[] }>()

  watch(filter: TopicFilter): TrimWatch {
    const spans = new TrimmedSpans()
    const key = typeof filter === 'string' ? filter : ''
    const watches = this.#watches.getOrInsertComputed(key, () => new Map()).set(spans, filter)
    const close = (): void => {
      if (watches.delete(spans) && watches.size === 0) this.#watches.delete(key)
    }
    return { spans, close }
  }

  /** Tells which blocks the next write of a topic's record trims. The trim of a deletion names none. */
  announce(topic: string, throughId: bigint, spans: readonly TrimmedSpan[]): void {
    this.#announced.set(topic, { throughId, spans })
  }

  /**
   * Call it for each written record of a topic. Nobody announces the trims of an import or of a cluster's leader, so
   * `findFirstId` must then return the lowest id that the write is known to remove, if there is one.
   */
  noteRecord(topic: string, throughId: bigint, findFirstId: () => bigint | undefined): void {
    const announced = this.#announced.get(topic)
    let removed = announced?.throughId === throughId ? announced.spans : undefined
    if (removed !== undefined) this.#announced.delete(topic)
    for (const spans of this.#spansOf(topic)) {
      if (removed === undefined) {
        const firstId = findFirstId()
        removed = firstId === undefined ? [] : [{ firstId, lastId: throughId }]
      }
      for (const { firstId, lastId } of removed)
        spans.add(topic, { firstId, lastId: lastId < throughId ? lastId : throughId })
    }
  }

  /** A deletion makes the topic's earlier trims irrelevant. */
  noteDeletion(topic: string): void {
    this.#announced.delete(topic)
    for (const spans of this.#spansOf(topic)) spans.forget(topic)
  }

  *#spansOf(topic: string): Generator<TrimmedSpans> {
    for (const key of [topic, ''])
      for (const [spans, filter] of this.#watches.get(key) ?? [])
        if (matches(filter, topic)) yield spans
  }
}
