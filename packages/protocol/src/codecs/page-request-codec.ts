/**
 * Hand-written codec for the requests of ReadPages, a stream that carries many small requests. It handles the reads of
 * one topic that applications send most: the query before a decision (`load`), and pages. It also handles short calls,
 * which are unary calls such as Seek that are sent on this stream. A message with any other read takes the generated
 * codec.
 */
import { fromBinary, toBinary } from '@bufbuild/protobuf'
import { mapped } from '@goethe/core/internal/support'
import {
  type PageRequest,
  type Position,
  type QueryItem,
  type ReadPagesRequest,
  ReadPagesRequestSchema,
  type ReadRequest,
  type ShortCall,
} from '../gen/goethe/v1/read_pb.js'
import { MessageReader } from '../fields/message-reader.js'
import {
  MessageWriter,
  bytesFieldSize,
  textFieldSize,
  varintFieldSize,
  varintSize,
} from '../fields/message-writer.js'
import {
  type UsualPosition,
  isUsual,
  positionSize,
  readPosition,
  writePosition,
} from './position-codec.js'
import { itemSize, readItem, writeItem } from './query-item-codec.js'
import { callSize, readCall, writeCall } from './short-call-codec.js'

const fields = {
  pages: 0x0a,
  page: { number: 0x08, read: 0x12, load: 0x18, call: 0x22 },
  read: {
    topics: 0x0a,
    from: 0x12,
    reverse: 0x20,
    limit: 0x28,
    consistency: 0x38,
    match: 0x42,
    attributes: 0x48,
    mergedBlocks: 0x50,
    keyTags: 0x58,
  },
  selector: { topic: 0x0a },
} as const

type TopicRead = PageRequest & {
  read: ReadRequest & { topics: { topics: { value: string } }; from?: UsualPosition | undefined }
}

type CallPage = PageRequest & { call: ShortCall }

export function encodePageRequests(request: ReadPagesRequest): Uint8Array {
  const { pages } = request
  if (pages.every(isCall)) return encodeCalls(pages)
  if (!pages.every(isTopicRead)) return toBinary(ReadPagesRequestSchema, request)
  const sizes = mapped(pages, ({ read }) => readSize(read))
  let size = 0
  for (let at = 0; at < pages.length; at++) size += bytesFieldSize(pageSize(pages[at]!, sizes[at]!))
  const writer = new MessageWriter(size)
  for (let at = 0; at < pages.length; at++) writePage(writer, pages[at]!, sizes[at]!)
  return writer.bytes
}

/** Throws if the bytes are not such a message. */
export function decodePageRequests(bytes: Uint8Array): ReadPagesRequest {
  const reader = new MessageReader(bytes)
  const pages: PageRequest[] = []
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    const page = tag === fields.pages ? readPage(reader) : undefined
    if (page === undefined) return fromBinary(ReadPagesRequestSchema, bytes)
    pages.push(page)
  }
  return { $typeName: 'goethe.v1.ReadPagesRequest', pages }
}

function isCall(page: PageRequest): page is CallPage {
  const { number, read, load, call } = page
  return call !== undefined && read === undefined && !load && number <= Number.MAX_SAFE_INTEGER
}

function encodeCalls(pages: readonly CallPage[]): Uint8Array {
  const sizes = mapped(pages, (page) => pageSize(page, callSize(page.call)))
  const writer = new MessageWriter(sizes.reduce((sum, size) => sum + bytesFieldSize(size), 0))
  for (const [at, { number, call }] of pages.entries()) {
    writer.varint(fields.pages).varint(sizes[at]!).varintField(fields.page.number, Number(number))
    writeCall(writer.varint(fields.page.call), call)
  }
  return writer.bytes
}

function isTopicRead(page: PageRequest): page is TopicRead {
  const { number, read } = page
  if (read?.topics?.topics.case !== 'topic' || number > Number.MAX_SAFE_INTEGER) return false
  return (
    (page.call ?? read.to ?? read.point ?? read.deadLetters ?? read.expired) === undefined &&
    read.refuseGaps === undefined &&
    (read.since ?? read.until ?? read.afterTime ?? read.logOrder ?? read.places) === undefined &&
    (read.sinceMs ?? read.untilMs ?? read.afterTimeMs ?? read.earlyTimes) === undefined &&
    (read.from === undefined || isUsual(read.from)) &&
    (read.limit ?? 0) <= Number.MAX_SAFE_INTEGER &&
    !read.follow
  )
}

function pageSize({ number, load }: PageRequest, contentBytes: number): number {
  return varintFieldSize(Number(number)) + bytesFieldSize(contentBytes) + (load ? 2 : 0)
}

function readSize(read: TopicRead['read']): number {
  let size = bytesFieldSize(textFieldSize(read.topics.topics.value))
  for (const item of read.match) size += bytesFieldSize(itemSize(item))
  if (read.from !== undefined) size += bytesFieldSize(positionSize(read.from))
  if (read.reverse) size += 2
  if (read.limit !== undefined) size += 1 + varintSize(Number(read.limit))
  const flags = (read.attributes ? 2 : 0) + (read.mergedBlocks ? 2 : 0) + (read.keyTags ? 2 : 0)
  return size + varintFieldSize(read.consistency) + flags
}

function writePage(writer: MessageWriter, page: TopicRead, readBytes: number): void {
  const { number, read, load } = page
  const topic = read.topics.topics.value
  writer.varint(fields.pages).varint(pageSize(page, readBytes))
  writer.varintField(fields.page.number, Number(number))
  writer.varint(fields.page.read).varint(readBytes)
  writer.varint(fields.read.topics).varint(textFieldSize(topic))
  writer.textField(fields.selector.topic, topic)
  if (read.from !== undefined) writePosition(writer.varint(fields.read.from), read.from)
  writer.varintField(fields.read.reverse, read.reverse ? 1 : 0)
  if (read.limit !== undefined) writer.varint(fields.read.limit).varint(Number(read.limit))
  writer.varintField(fields.read.consistency, read.consistency)
  for (const item of read.match) writeItem(writer.varint(fields.read.match), item)
  writer.varintField(fields.read.attributes, read.attributes ? 1 : 0)
  writer.varintField(fields.read.mergedBlocks, read.mergedBlocks ? 1 : 0)
  writer.varintField(fields.read.keyTags, read.keyTags ? 1 : 0)
  writer.varintField(fields.page.load, load ? 1 : 0)
}

/** Returns undefined if the page needs the generated codec. */
function readPage(reader: MessageReader): PageRequest | undefined {
  const outer = reader.enter()
  let number = 0n
  let read: ReadRequest | undefined
  let call: ShortCall | undefined
  let load = false
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.page.number) number = reader.uint64()
    else if (tag === fields.page.load) load = reader.bool()
    else if ((read ?? call) !== undefined) return undefined
    else if (tag === fields.page.call) {
      if ((call = readCall(reader)) === undefined) return undefined
    } else if (tag !== fields.page.read) return undefined
    else if ((read = readTopicRead(reader)) === undefined) return undefined
  }
  reader.leave(outer)
  if (call !== undefined) return { $typeName: 'goethe.v1.PageRequest', number, call, load }
  return read && { $typeName: 'goethe.v1.PageRequest', number, read, load }
}

function readTopicRead(reader: MessageReader): ReadRequest | undefined {
  const outer = reader.enter()
  const match: QueryItem[] = []
  let topic: string | undefined
  let from: Position | undefined
  let limit: bigint | undefined
  let reverse = false
  let consistency = 0
  let attributes = false
  let mergedBlocks = false
  let keyTags = false
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.read.match) match.push(readItem(reader))
    else if (tag === fields.read.consistency) consistency = reader.varint()
    else if (tag === fields.read.attributes) attributes = reader.bool()
    else if (tag === fields.read.mergedBlocks) mergedBlocks = reader.bool()
    else if (tag === fields.read.keyTags) keyTags = reader.bool()
    else if (tag === fields.read.reverse) reverse = reader.bool()
    else if (tag === fields.read.limit) limit = reader.uint64()
    else if (tag === fields.read.from) {
      if ((from = readPosition(reader)) === undefined) return undefined
    } else if (tag !== fields.read.topics) return undefined
    else if ((topic = readTopic(reader)) === undefined) return undefined
  }
  reader.leave(outer)
  if (topic === undefined) return undefined
  const read: ReadRequest = {
    $typeName: 'goethe.v1.ReadRequest',
    topics: { $typeName: 'goethe.v1.Selector', topics: { case: 'topic', value: topic } },
    reverse,
    follow: false,
    consistency,
    match,
    attributes,
    mergedBlocks,
    keyTags,
  }
  if (from !== undefined) read.from = from
  if (limit !== undefined) read.limit = limit
  return read
}

function readTopic(reader: MessageReader): string | undefined {
  const outer = reader.enter()
  const topic = reader.tag() === fields.selector.topic ? reader.string() : undefined
  if (topic === undefined || reader.tag() !== 0) return undefined
  reader.leave(outer)
  return topic
}
