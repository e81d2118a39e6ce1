/**
 * Replaces the content of events by a mark that says when and why. Their ids, sequences and types
 * stay, so that readers and cursors notice nothing. Each step rewrites some blocks in one atomic
 * batch, so a crash between two steps leaves some events to redact.
 */
import type { RedactOptions, RedactResult } from '../api/upkeep-api.js'
import type { TopicSelector } from '../api/read-api.js'
import { checkOptions } from '../arguments/arguments.js'
import { type CheckedQuery, checkQuery } from '../arguments/event-query.js'
import { describeValue } from '../arguments/names.js'
import { checkSelector } from '../arguments/position.js'
import { EventAttributes } from '../api/event-attributes.js'
import { ArgumentError } from '../errors.js'
import { LogEvent } from '../api/log-event.js'
import { dateOf } from '../clock.js'
import { encodeEvents } from '../format/block-parts.js'
import { isRedacted, redactionMark } from '../format/redaction-mark.js'
import type { BlockRange } from '../format/block-range.js'
import { encodeTopicRecord } from '../format/topic-record.js'
import { redactReasonMax } from '../limits.js'
import { decodeBlock } from '../read/topic-scan.js'
import type { Reader } from '../read/reader.js'
import { within } from '../store/keyspace.js'
import { replaceBlock } from './rewrites.js'
import type { StoreFormat } from '../store/store-format.js'
import type { TrimContext } from './trim.js'

export interface RedactContext extends TrimContext {
  format: StoreFormat
  read(topics: TopicSelector, match: CheckedQuery): Reader
}

/** See `EventLog.redact`. */
export async function redactEvents(
  context: RedactContext,
  topics: TopicSelector,
  options: RedactOptions,
): Promise<RedactResult> {
  const { query, reason } = checkRedact(topics, options)
  const mark = redactionMark(dateOf(context.now()), reason)
  let count = 0
  for await (const ranges of context.read(topics, query).blocks()) {
    for (const range of ranges) {
      count += await context.rewrites.run(() => redactIn(context, range, query, mark))
    }
  }
  return { count }
}

/** Throws ArgumentError for wrong options. */
export function checkRedact(
  topics: TopicSelector,
  options: RedactOptions,
): { query: CheckedQuery; reason: string } {
  checkOptions(options, ['match', 'reason'])
  checkSelector(topics)
  const { match, reason } = options ?? {}
  const query = checkQuery(match)
  if (query === undefined) {
    throw new ArgumentError("'match' selects the events to redact; it cannot select all events")
  }
  if (typeof reason !== 'string' || reason === '' || reason.length > redactReasonMax) {
    throw new ArgumentError(
      `'reason' is a text of 1 to ${redactReasonMax} characters; got ${describeValue(reason)}`,
    )
  }
  return { query, reason }
}

/** Redacts the block that has these events now. Returns the number of redacted events. */
async function redactIn(
  { store, states, format, committer }: RedactContext,
  { block: { topic }, lastId }: BlockRange,
  query: CheckedQuery,
  mark: string,
): Promise<number> {
  const state = await states.load(topic)
  const found = await store.first({ ...within(state.eventsPrefix), gte: state.eventKey(lastId) })
  // The events were trimmed meanwhile.
  if (found === undefined) return 0
  const block = decodeBlock(topic, ...found)
  const events = [...block.events()]
  const from = block.indexOf(state.trimmed.id + 1n)
  let count = 0
  let removedBytes = 0
  for (const index of block.attributes?.matching(query, from, block.count) ?? []) {
    const { id, sequence, type, payload, tags, attributes } = events[index]!
    if (isRedacted(attributes) && payload.length === 0 && tags.length === 0) continue
    const marked = new EventAttributes(type, [], mark)
    events[index] = new LogEvent(id, sequence, topic, new Uint8Array(0), marked)
    removedBytes += payload.length
    count++
  }
  if (count === 0) return 0
  await committer.change(async () => {
    const { record } = await states.load(topic)
    if (record === undefined) return []
    // The payloads that are gone no longer count as bytes of the topic.
    const trimmed = { ...record.trimmed, bytes: record.trimmed.bytes + removedBytes }
    const value = encodeTopicRecord({ ...record, trimmed })
    return [
      ...format.add('attributes'),
      replaceBlock(found[0], encodeEvents(events, { isMerged: block.isMerged })),
      { type: 'put', key: store.keyspaces.topics.key(topic), value },
    ]
  })
  return count
}
