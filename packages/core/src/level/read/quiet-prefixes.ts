/**
 * Remembers how long a prefix has had no events, so that repeated reads of its last events do not pass the same commits
 * of other topics again. Such a span of ids stays empty for good, because new events get higher ids.
 */
import type { CheckedTopics } from '../../contract/arguments/position.js'
import { BoundedMap } from '../../contract/support/bounded-map.js'
import { quietPrefixesMax } from './tuning.js'

/** No event of the prefix has an id with `afterId < id <= throughId`. */
interface QuietSpan {
  readonly afterId: bigint
  readonly throughId: bigint
}

export class QuietPrefixes {
  readonly #spans = new BoundedMap<string, QuietSpan>(quietPrefixesMax)

  get(topics: CheckedTopics): QuietSpan | undefined {
    const key = keyOf(topics)
    return key === undefined ? undefined : this.#spans.get(key)
  }

  /** Keeps only the latest span of each prefix. */
  note(topics: CheckedTopics, span: QuietSpan): void {
    const key = keyOf(topics)
    if (key === undefined || span.afterId >= span.throughId) return
    if (span.throughId >= (this.#spans.get(key)?.throughId ?? 0n)) this.#spans.setNewest(key, span)
  }

  forget(topics: CheckedTopics): void {
    const key = keyOf(topics)
    if (key !== undefined) this.#spans.delete(key)
  }
}

/**
 * With its dead letters, the same prefix selects other events. Cursors and histograms may narrow `matches` too, so they
 * must not read in reverse with such a selector.
 */
function keyOf(topics: CheckedTopics): string | undefined {
  return topics.type === 'prefix' && topics.hasLetters === false ? topics.prefix : undefined
}
