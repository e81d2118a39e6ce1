/**
 * Finds all delayed events of a cursor, for `retryNow`. The cursor's record stores delays for *spans*, which are ranges
 * of sequences, or of ids if the consumer has several topics. An event's *place* is its sequence or id accordingly, and
 * an `EventPlace` is the range that stands for that one event.
 *
 * Each retry has a delay of its own, so there may be as many spans as events, and neighbouring spans share a reader.
 */
import type { AbortSignalLike } from '../../../../contract/api/abort-signal.js'
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { CursorTopics } from '../../../../contract/arguments/cursor-topics.js'
import type { CheckedPosition } from '../../../../contract/arguments/position.js'
import { type Spanned, spannedOf } from '../../../../contract/cursor/spanned-events.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import { isDelayed } from '../../../../contract/format/work-ahead.js'
import type { CursorContext } from '../../../cursor/cursor-context.js'
import type { EventPlace } from '../../../format/event-spans.js'

/** The delays of a consumer in its own topics, or among the replayed dead letters of one topic. */
interface DelayList extends Pick<Spanned, 'selector' | 'placeOf' | 'isOwn'> {
  readonly letterTopic: string | undefined
  /** In ascending order. */
  readonly spans: readonly EventPlace[]
  /** Where a read of the events after this place begins. */
  positionAfter(place: bigint): CheckedPosition
}

/** A new reader at the next span costs about as much as reading this many events. */
const skippedEventsMax = 500

export function* delayListsOf(
  topics: CursorTopics,
  consumer: string,
  record: CursorRecord,
): Generator<DelayList> {
  if (record.postponed !== undefined) {
    yield {
      letterTopic: undefined,
      selector: topics.selector,
      spans: record.postponed.ranges.map(({ from, to }) => ({
        after: BigInt(from - 1),
        to: BigInt(to),
      })),
      placeOf: ({ sequence }) => BigInt(sequence),
      isOwn: () => true,
      positionAfter: sequenceAfter,
    }
  }
  for (const { ahead, selector, firstId, placeOf, isOwn } of spannedOf(topics, consumer, record)) {
    const letterTopic = record.replays?.find((replay) => replay.ahead === ahead)?.topic
    const spans = ahead.spans.flatMap((span, index) =>
      isDelayed(span) ? { after: ahead.spans[index - 1]?.to ?? 0n, to: span.to } : [],
    )
    const positionAfter = (place: bigint): CheckedPosition => {
      if (place === 0n) return { type: 'id', id: firstId }
      return letterTopic === undefined ? { type: 'id', id: place + 1n } : sequenceAfter(place)
    }
    yield { letterTopic, selector, spans, placeOf, isOwn, positionAfter }
  }
}

/** Yields the places of the wanted events, in ascending order. A place begins behind the delayed event before it. */
export async function* readDelayed(
  context: CursorContext,
  { selector, spans, placeOf, isOwn, positionAfter }: DelayList,
  isWanted: (event: LogEvent) => boolean,
  signal: AbortSignalLike | undefined,
): AsyncGenerator<EventPlace[]> {
  let [at, previous] = [0, 0n]
  while (at < spans.length) {
    const position = positionAfter(spans[at]!.after)
    const reader = context.readFrom(selector, () => Promise.resolve(position), { signal })
    let skipped = 0
    for await (const events of reader.batches()) {
      const found: EventPlace[] = []
      for (const event of events) {
        const place = placeOf(event)
        while (at < spans.length && spans[at]!.to < place) at++
        if (at === spans.length) break
        const { after } = spans[at]!
        skipped = place <= after ? skipped + 1 : 0
        if (skipped > 0 || !isOwn(event)) continue
        if (isWanted(event)) found.push({ after: previous > after ? previous : after, to: place })
        previous = place
      }
      yield found
      if (at === spans.length || skipped > skippedEventsMax) break
    }
    if (skipped <= skippedEventsMax) return
  }
}

function sequenceAfter(place: bigint): CheckedPosition {
  return { type: 'sequence', sequence: Number(place) + 1 }
}
