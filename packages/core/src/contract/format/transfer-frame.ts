/**
 * The frames of an export. Each frame consists of its type (1 byte), the length of its content (4
 * bytes little-endian), the content, and a CRC-32 of all of these. Text and numbers have the
 * encoding of records; blocks are the stored bytes.
 *
 *     header    'goethe-export', version, log id, after, last id, spans, whether events wait, marked ranges
 *     topic     name, the stored record, the id after which consumers hold events from its retention
 *     commit    id, number of blocks, for each: topic, bytes
 *     cursor    topic, consumer, the stored record
 *     producer  topic, producer id, the stored record
 *     waiting   topic ':' key, the stored record
 *     end       number of events, number of payload bytes, last id, hash of the stored records
 */
import { isBytes } from '../support/kinds.js'
import { crc32 } from './crc32.js'
import { ArgumentError, GoetheError, assert } from '../errors.js'

const frameTypes = {
  header: 1,
  topic: 2,
  commit: 3,
  cursor: 4,
  producer: 5,
  end: 6,
  waiting: 7,
} as const
export type FrameType = keyof typeof frameTypes

const headBytes = 5
const checksumBytes = 4
const contentBytesMax = 2 ** 31
const unjoinedChunksMax = 4096

export interface Frame {
  type: FrameType
  /** A record with its own checksum. */
  content: Uint8Array
}

export function encodeFrame({ type, content }: Frame): Uint8Array {
  assert(content.length < contentBytesMax, 'a frame must contain one commit or one record')
  const bytes = new Uint8Array(headBytes + content.length + checksumBytes)
  const view = new DataView(bytes.buffer)
  bytes[0] = frameTypes[type]
  view.setUint32(1, content.length, true)
  bytes.set(content, headBytes)
  const checksumAt = headBytes + content.length
  view.setUint32(checksumAt, crc32(bytes.subarray(0, checksumAt)), true)
  return bytes
}

/**
 * Reads frames from chunks of any size. Rejects with GOETHE_CORRUPT if the bytes are not frames.
 */
export async function* decodeFrames(source: AsyncIterable<Uint8Array>): AsyncGenerator<Frame> {
  const buffer = new ChunkBuffer()
  let at = 0
  for await (const chunk of source) {
    if (!isBytes(chunk)) {
      throw new ArgumentError('An export must be read from an async iterable of Uint8Array')
    }
    // The source may fill the same buffer again, while its frames still wait for their write.
    buffer.push(new Uint8Array(chunk))
    for (let frame = nextFrame(buffer, at); frame !== undefined; frame = nextFrame(buffer, at)) {
      at += headBytes + frame.content.length + checksumBytes
      yield frame
    }
  }
  if (buffer.length > 0) {
    throw corrupt(at, `the export ends within a frame, ${buffer.length} bytes into it`)
  }
}

/** Returns the frame that ends with the last byte, if the bytes contain all of it. */
export function lastFrame(bytes: Uint8Array): Frame | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const checksumAt = bytes.length - checksumBytes
  for (let at = checksumAt - headBytes; at >= 0; at--) {
    const type = typeOf(bytes[at])
    if (type === undefined || at + headBytes + view.getUint32(at + 1, true) !== checksumAt) continue
    if (view.getUint32(checksumAt, true) !== crc32(bytes.subarray(at, checksumAt))) continue
    return { type, content: bytes.subarray(at + headBytes, checksumAt) }
  }
  return undefined
}

function typeOf(byte: number | undefined): FrameType | undefined {
  const found = Object.entries(frameTypes).find(([, number]) => number === byte)
  return found?.[0] as FrameType | undefined
}

function nextFrame(buffer: ChunkBuffer, at: number): Frame | undefined {
  if (buffer.length < headBytes) return undefined
  const head = buffer.peek(headBytes)
  const type = typeOf(head[0])
  if (type === undefined) throw corrupt(at, 'an unknown frame type')
  const length = new DataView(head.buffer, head.byteOffset).getUint32(1, true)
  if (length >= contentBytesMax) throw corrupt(at, `a frame of ${length} bytes is too large`)
  const total = headBytes + length + checksumBytes
  if (buffer.length < total) return undefined
  const bytes = buffer.take(total)
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const checksumAt = total - checksumBytes
  if (view.getUint32(checksumAt, true) !== crc32(bytes.subarray(0, checksumAt))) {
    throw corrupt(at, 'the checksum of a frame does not match its bytes')
  }
  return { type, content: bytes.subarray(headBytes, checksumAt) }
}

function corrupt(at: number, what: string): GoetheError {
  return new GoetheError(
    'GOETHE_CORRUPT',
    `At byte ${at} of the export: ${what}; use a complete, intact backup`,
  )
}

/** Collects chunks of bytes and returns them in pieces of another size. */
class ChunkBuffer {
  #chunks: Uint8Array[] = []
  #unjoined = 0
  length = 0

  push(chunk: Uint8Array): void {
    if (chunk.length === 0) return
    this.#chunks.push(chunk)
    this.length += chunk.length
    // Each chunk takes memory of its own, however small it is.
    if (++this.#unjoined < unjoinedChunksMax) return
    this.#chunks.push(joined(this.#chunks.splice(-unjoinedChunksMax)))
    this.#unjoined = 0
  }

  peek(bytes: number): Uint8Array {
    if (this.#chunks[0]!.length < bytes) this.#join()
    return this.#chunks[0]!.subarray(0, bytes)
  }

  take(bytes: number): Uint8Array {
    if (this.#chunks[0]!.length < bytes) this.#join()
    const first = this.#chunks[0]!
    this.length -= bytes
    if (first.length === bytes) this.#chunks.shift()
    else this.#chunks[0] = first.subarray(bytes)
    return first.subarray(0, bytes)
  }

  #join(): void {
    this.#chunks = [joined(this.#chunks)]
  }
}

function joined(chunks: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0))
  let at = 0
  for (const chunk of chunks) {
    bytes.set(chunk, at)
    at += chunk.length
  }
  return bytes
}
