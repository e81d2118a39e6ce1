/** Hand-written codec for the condition `unless` of an append. */
import type { ConflictingEvents, EventQueryItem, ReadTopics, TopicSelector } from '@goethe/core'
import { needsAllKey } from '@goethe/core/internal/api'
import type { CheckedConflict } from '@goethe/core/internal/append'
import { isTopicList, topicsArgument } from '@goethe/core/internal/arguments'
import type { MessageReader } from '../fields/message-reader.js'
import { type MessageWriter, bytesFieldSize, textFieldSize } from '../fields/message-writer.js'
import { itemFromMessage, itemsOfQuery } from '../convert/event-query.js'
import { itemSize, readItem, writeItem } from './query-item-codec.js'

/** Protobuf tags: the field's number times 8, plus its wire type. Each takes one byte, so a fixed64 field takes 9. */
const fields = {
  match: 0x0a,
  topics: 0x12,
  after: 0x19,
  needsAll: 0x20,
  selector: { topic: 0x0a, prefix: 0x12, list: 0x1a },
  list: { topics: 0x0a },
} as const

/** A ConflictingEvents message. `needsAllKey` marks the condition of a decision that needs all events of its topics. */
export interface SentConflict extends ConflictingEvents {
  match: readonly EventQueryItem[] | undefined
  [needsAllKey]?: true
}

export function conflictToSend({
  selector,
  query,
  after,
  needsAll,
}: CheckedConflict): SentConflict {
  return {
    match: itemsOfQuery(query),
    in: topicsArgument(selector),
    after,
    ...(needsAll && { [needsAllKey]: true }),
  }
}

function selectorOf(prefix: string): TopicSelector {
  return prefix === '' ? '*' : { prefix }
}

export function conflictSize({
  match = [],
  in: topics,
  after = 0n,
  [needsAllKey]: needsAll,
}: SentConflict): number {
  let size = (after === 0n ? 0 : 9) + (needsAll ? 2 : 0)
  for (const item of match) size += bytesFieldSize(itemSize(item))
  return topics === undefined ? size : size + bytesFieldSize(selectorSize(topics))
}

export function writeConflict(writer: MessageWriter, conflict: SentConflict): void {
  const { match = [], in: topics, after = 0n } = conflict
  for (const item of match) writeItem(writer.varint(fields.match), item)
  if (topics !== undefined) {
    writer.varint(fields.topics).varint(selectorSize(topics))
    const { topic, prefix } = fields.selector
    if (topics === '*') writer.textField(prefix, '')
    else if (typeof topics === 'string') writer.textField(topic, topics)
    else if (isTopicList(topics)) writeList(writer, topics)
    else writer.textField(prefix, topics.prefix)
  }
  if (after !== 0n) writer.fixed64Field(fields.after, after)
  if (conflict[needsAllKey]) writer.varint(fields.needsAll).varint(1)
}

/**
 * A server that skipped the list would look in the topic of the append. So an empty topic comes first, which every
 * server refuses unless the list takes its place.
 */
function writeList(writer: MessageWriter, topics: readonly string[]): void {
  writer.textField(fields.selector.topic, '')
  writer.varint(fields.selector.list).varint(listSize(topics))
  for (const topic of topics) writer.textField(fields.list.topics, topic)
}

function listSize(topics: readonly string[]): number {
  return topics.reduce((size, topic) => size + textFieldSize(topic), 0)
}

function selectorSize(topics: ReadTopics): number {
  if (isTopicList(topics)) return textFieldSize('') + bytesFieldSize(listSize(topics))
  if (topics === '*') return textFieldSize('')
  return textFieldSize(typeof topics === 'string' ? topics : topics.prefix)
}

/** Protobuf merges a message field that occurs twice, so `before` is what an earlier occurrence has given. */
export function readConflict(
  reader: MessageReader,
  before: SentConflict | undefined,
): SentConflict {
  const outer = reader.enter()
  // A copy for each occurrence would take quadratic time.
  const match = (before?.match ?? []) as EventQueryItem[]
  let { in: topics, after = 0n } = before ?? {}
  let needsAll = before?.[needsAllKey] === true
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.match) match.push(itemFromMessage(readItem(reader)))
    else if (tag === fields.topics) topics = readSelector(reader, topics)
    else if (tag === fields.after) after = reader.fixed64()
    else if (tag === fields.needsAll) needsAll = reader.bool()
    else reader.skip(tag)
  }
  reader.leave(outer)
  return {
    match: match.length === 0 ? undefined : match,
    in: topics,
    after,
    ...(needsAll && { [needsAllKey]: true }),
  }
}

function readSelector(
  reader: MessageReader,
  before: ReadTopics | undefined,
): ReadTopics | undefined {
  const outer = reader.enter()
  let topics = before
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.selector.topic) topics = reader.string()
    else if (tag === fields.selector.prefix) topics = selectorOf(reader.string())
    else if (tag === fields.selector.list) topics = readList(reader, topics)
    else reader.skip(tag)
  }
  reader.leave(outer)
  return topics
}

function readList(reader: MessageReader, before: ReadTopics | undefined): string[] {
  const outer = reader.enter()
  const topics = Array.isArray(before) ? (before as string[]) : []
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.list.topics) topics.push(reader.string())
    else reader.skip(tag)
  }
  reader.leave(outer)
  return topics
}
