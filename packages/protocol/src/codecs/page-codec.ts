/**
 * Hand-written codec for the responses of ReadPages, a stream that carries many small requests. Each response has the
 * first page of a read, or the outcome of a short call: a unary call, such as Seek, that is sent on this stream.
 */
import { fromBinary, toBinary } from '@bufbuild/protobuf'
import type { LogEvent } from '@goethe/core'
import { mapped } from '@goethe/core/internal/support'
import { type Error as ErrorMessage, ErrorSchema } from '../gen/goethe/v1/error_pb.js'
import { decodeLoadedEvents, loadedEventsOf } from './loaded-events-codec.js'
import { MessageReader } from '../fields/message-reader.js'
import { MessageWriter, bytesFieldSize, varintFieldSize } from '../fields/message-writer.js'
import { type ReadMessage, decodeRead, encodeRead } from './read-codec.js'

/** The first byte of each field: its number times 8, plus its wire type. */
const fields = {
  pages: 0x0a,
  page: {
    number: 0x08,
    read: 0x12,
    more: 0x18,
    loaded: 0x22,
    response: 0x2a,
    error: 0x32,
    byTime: 0x38,
  },
} as const

/** The beginning of a read, or the outcome of a short call. */
export interface ReadPage {
  /** The number of the request. */
  readonly number: number
  readonly read: ReadMessage
  /** True if the read may have more events. */
  readonly more: boolean
  /** In place of `read`: all events of the read, at least one. */
  readonly loaded?: LogEvent[] | undefined
  /** In place of `read`: the encoded response to a short call, or its error. */
  readonly response?: Uint8Array | undefined
  readonly error?: ErrorMessage | undefined
  /** True if the read has `since` or `until`, and the server has applied them. */
  readonly byTime?: boolean | undefined
}

type Content = ReturnType<typeof loadedEventsOf>

export function encodePages(pages: readonly ReadPage[]): Uint8Array {
  const encoded = mapped(pages, (page) => {
    const { number, more, byTime } = page
    const [tag, content] = contentOf(page)
    const size =
      varintFieldSize(number) + bytesFieldSize(content.size) + (more ? 2 : 0) + (byTime ? 2 : 0)
    return { number, tag, content, more, byTime, size }
  })
  const writer = new MessageWriter(encoded.reduce((sum, { size }) => sum + bytesFieldSize(size), 0))
  for (const { number, tag, content, more, byTime, size } of encoded) {
    writer.varint(fields.pages).varint(size).varintField(fields.page.number, number)
    content.write(writer.varint(tag).varint(content.size))
    writer
      .varintField(fields.page.more, more ? 1 : 0)
      .varintField(fields.page.byTime, byTime ? 1 : 0)
  }
  return writer.bytes
}

function contentOf({ read, loaded, response, error }: ReadPage): [tag: number, Content] {
  if (loaded !== undefined) return [fields.page.loaded, loadedEventsOf(loaded)]
  if (response !== undefined) return [fields.page.response, rawContent(response)]
  if (error !== undefined) return [fields.page.error, rawContent(toBinary(ErrorSchema, error))]
  return [fields.page.read, rawContent(encodeRead(read))]
}

function rawContent(bytes: Uint8Array): Content {
  return { size: bytes.length, write: (writer) => void writer.raw(bytes) }
}

/** Blocks are views of the message. Throws MessageError or BlockError. */
export function decodePages(bytes: Uint8Array): ReadPage[] {
  const reader = new MessageReader(bytes)
  const pages: ReadPage[] = []
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.pages) {
      const outer = reader.enter()
      pages.push(readPage(reader))
      reader.leave(outer)
    } else reader.skip(tag)
  }
  return pages
}

function readPage(reader: MessageReader): ReadPage {
  let number = 0
  let read: ReadMessage = { ranges: [], beganAfter: undefined }
  let more = false
  let response: Uint8Array | undefined
  let error: ErrorMessage | undefined
  let loaded: LogEvent[] | undefined
  let byTime: boolean | undefined
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.page.number) number = reader.varint()
    else if (tag === fields.page.read) read = decodeRead(reader.view())
    else if (tag === fields.page.more) more = reader.varint() !== 0
    else if (tag === fields.page.loaded) loaded = decodeLoadedEvents(reader.view())
    else if (tag === fields.page.response) response = reader.view()
    else if (tag === fields.page.error) error = fromBinary(ErrorSchema, reader.view())
    else if (tag === fields.page.byTime) byTime = reader.bool()
    else reader.skip(tag)
  }
  return { number, read, more, loaded, response, error, byTime }
}
