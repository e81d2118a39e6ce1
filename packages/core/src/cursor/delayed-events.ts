/** Counts the events that wait for a retry, where a record has spans of them and not each one. */
import type { LogEvent } from '../api/log-event.js'
import type { CursorTopics } from '../arguments/cursor-topics.js'
import type { CheckedSelector } from '../arguments/position.js'
import type { CursorRecord } from '../format/cursor-record.js'
import { isCopyWithin, isOf } from '../format/dead-letter-origin.js'
import type { WorkAhead } from '../format/work-ahead.js'
import { countedEventsMax } from '../limits.js'
import type { CursorContext } from './cursor.js'
import { HashedQuery, hashedLabels } from './hashed-query.js'
import { endsCount } from './read-budget.js'

/** The events to which spans refer. */
interface Spanned {
  readonly selector: CheckedSelector
  readonly firstId: bigint
  /** What the spans have of an event: its id or its sequence. */
  placeOf(event: LogEvent): bigint
  isOwn(event: LogEvent): boolean
}

/** Those of a consumer of several topics, and the dead letters that went back to any consumer. */
export async function countDelayed(
  context: CursorContext,
  { name, selector }: CursorTopics,
  consumer: string,
  { id, ahead, replays = [], queries }: CursorRecord,
): Promise<number> {
  let count = 0
  if (ahead !== undefined) {
    const hashed = queries?.map(({ text }) => new HashedQuery(text))
    count += await countIn(context, ahead, {
      selector,
      firstId: id + 1n,
      placeOf: (event) => event.id,
      isOwn: (event) =>
        !isCopyWithin(selector, event) &&
        (hashed?.some((query) => query.matches(hashedLabels(event))) ?? true),
    })
  }
  for (const { topic, firstId, ahead: letters } of replays) {
    count += await countIn(context, letters, {
      selector: { type: 'topic', topic },
      firstId,
      placeOf: ({ sequence }) => BigInt(sequence),
      isOwn: (event) => isOf(event, name, consumer),
    })
  }
  return count
}

async function countIn(
  context: CursorContext,
  { spans, open }: WorkAhead,
  { selector, firstId, placeOf, isOwn }: Spanned,
): Promise<number> {
  const delayed = spans.filter(({ delayMs }) => delayMs > 0)
  const openSpans = spans.filter(({ attempts }) => attempts !== undefined).length
  // Neighbours share a span only if they are due at the same time, which is rare.
  if (delayed.length === 0 || open === openSpans) return delayed.length
  if (open !== undefined && delayed.length === openSpans) return open
  const begin = () => Promise.resolve({ type: 'id', id: firstId } as const)
  let count = 0
  let at = 0
  try {
    for await (const event of context.readFrom(selector, begin, { limit: countedEventsMax })) {
      if (placeOf(event) > delayed.at(-1)!.to) break
      while (spans[at]!.to < placeOf(event)) at++
      if (spans[at]!.delayMs > 0 && isOwn(event)) count++
    }
  } catch (error) {
    if (!endsCount(error)) throw error
  }
  return Math.max(count, delayed.length)
}
