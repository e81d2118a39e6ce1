/**
 * The frames of a connection:
 *
 *     4  bytes of the body, little-endian
 *     1  kind
 *     4  CRC-32 of those 5 bytes and the body; 0 over TLS, which has a stronger check
 *     …  body
 */
import { crc32 } from 'node:zlib'

const frameHeaderBytes = 9
const checkedBytes = 5

export type FrameKind = keyof typeof frameKinds

export const frameKinds = {
  hello: 1,
  proof: 2,
  /** Why the sender closes the connection: the kind of problem, and a sentence for people. */
  refuse: 3,
  /**
   * The cluster id of the dialer, sent when the dialer learns it. The acceptor compares it with its
   * own.
   */
  cluster: 4,
  message: 5,
  /** Keepalive. */
  alive: 6,
  /** A request for bulk data, or a request to carry out. */
  request: 7,
  /** A chunk of bulk data. */
  chunk: 8,
  /** The end of complete bulk data. */
  end: 9,
  /** Bulk data or a request failed: a code and a message. */
  error: 10,
  /** The answer to a request that the member has carried out. */
  answer: 11,
  /** The caller has aborted a request. */
  cancel: 12,
  /** Progress: more bytes of a large frame have arrived. */
  receiving: 13,
} as const

const kindNames = new Map(
  Object.entries(frameKinds).map(([name, kind]) => [kind as number, name as FrameKind]),
)

/** Smaller parts are copied together, which is cheaper than another part in the write. */
const gatherBytes = 16 * 1024

/** Encodes a frame as buffers to write one after the other. It does not copy large parts. */
export function encodeFrame(
  kind: FrameKind,
  parts: readonly Uint8Array[],
  checksum: boolean,
): Buffer[] {
  let length = 0
  for (const part of parts) length += part.length
  const small = length <= gatherBytes
  const header = Buffer.allocUnsafe(frameHeaderBytes + (small ? length : 0))
  header.writeUInt32LE(length, 0)
  header[4] = frameKinds[kind]
  let crc = checksum ? crc32(header.subarray(0, checkedBytes)) : 0
  if (checksum) for (const part of parts) if (part.length > 0) crc = crc32(part, crc)
  header.writeUInt32LE(crc, checkedBytes)
  if (!small) return [header, ...gather(parts)]
  let at = frameHeaderBytes
  for (const part of parts) {
    header.set(part, at)
    at += part.length
  }
  return [header]
}

/** Copies runs of small parts into fewer, larger buffers. */
function gather(parts: readonly Uint8Array[]): Buffer[] {
  const gathered: Buffer[] = []
  let run: Uint8Array[] = []
  let runBytes = 0
  const flush = (): void => {
    if (run.length > 0) gathered.push(run.length === 1 ? bufferOf(run[0]!) : Buffer.concat(run))
    run = []
    runBytes = 0
  }
  for (const part of parts) {
    if (part.length >= gatherBytes) {
      flush()
      gathered.push(bufferOf(part))
      continue
    }
    run.push(part)
    runBytes += part.length
    if (runBytes >= 4 * gatherBytes) flush()
  }
  flush()
  return gathered
}

function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes)
    ? bytes
    : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}

/** The received bytes are not valid frames. */
export class FrameError extends Error {
  override readonly name = 'FrameError'
}

/** Assembles frames from the bytes that a socket reads. */
export class FrameReader {
  /**
   * Maximum body. A frame with a larger one is a FrameError before any memory is allocated for it.
   */
  bodyBytesMax: number
  readonly #checksum: boolean
  readonly #onFrame: (kind: FrameKind, body: Buffer) => void
  readonly #header = Buffer.alloc(frameHeaderBytes)
  #headerLength = 0
  #body: Buffer | undefined
  #bodyLength = 0
  #stopped = false

  constructor(
    bodyBytesMax: number,
    checksum: boolean,
    onFrame: (kind: FrameKind, body: Buffer) => void,
  ) {
    this.bodyBytesMax = bodyBytesMax
    this.#checksum = checksum
    this.#onFrame = onFrame
  }

  /** The bytes received of an incomplete frame; 0 between two frames. */
  get pendingBytes(): number {
    return this.#headerLength + (this.#body === undefined ? 0 : this.#bodyLength)
  }

  /** Stops handing out frames, including those in bytes that were already read. */
  stop(): void {
    this.#stopped = true
    this.#body = undefined
  }

  /**
   * Takes the next bytes, and calls `onFrame` for each complete frame. A body that is entirely in
   * `bytes` is a view of them. Returns true if there was no such body, so that the memory of
   * `bytes` can be reused. Throws FrameError.
   */
  push(bytes: Buffer): boolean {
    let copied = true
    let at = 0
    while (!this.#stopped) {
      if (this.#body === undefined) {
        const taken = bytes.copy(this.#header, this.#headerLength, at)
        at += taken
        this.#headerLength += taken
        if (this.#headerLength < frameHeaderBytes) return copied
        const length = this.#checkedLength()
        if (bytes.length - at >= length) {
          this.#headerLength = 0
          copied = false
          this.#deliver(bytes.subarray(at, at + length))
          at += length
          continue
        }
        this.#body = Buffer.allocUnsafeSlow(length)
        this.#bodyLength = 0
      }
      const body = this.#body
      const taken = bytes.copy(body, this.#bodyLength, at)
      at += taken
      this.#bodyLength += taken
      if (this.#bodyLength < body.length) return copied
      this.#headerLength = 0
      this.#body = undefined
      this.#deliver(body)
    }
    return copied
  }

  #checkedLength(): number {
    const length = this.#header.readUInt32LE(0)
    if (!kindNames.has(this.#header[4]!)) {
      throw new FrameError(`There is no frame of kind ${this.#header[4]}`)
    }
    if (length > this.bodyBytesMax) {
      throw new FrameError(`A frame has ${length} bytes; the maximum is ${this.bodyBytesMax}`)
    }
    return length
  }

  #deliver(body: Buffer): void {
    if (this.#checksum) {
      const crc = crc32(this.#header.subarray(0, checkedBytes))
      const found = body.length === 0 ? crc : crc32(body, crc)
      if (found !== this.#header.readUInt32LE(checkedBytes)) {
        throw new FrameError('The checksum of a frame does not match its bytes')
      }
    }
    this.#onFrame(kindNames.get(this.#header[4]!)!, body)
  }
}
