/**
 * Requests stay bytes until the server knows their caller, has counted their items, and works on them. The items are
 * the entries of a message's lists, such as events and tags. A small message can have very many, so its *cost*
 * estimates the bytes of memory that they need once they are decoded.
 */
import type { Readable } from 'node:stream'
import { GoetheError } from '@goethe/core'
import { type Method, costMaxOf, tooManyItems } from '@goethe/protocol'
import type { Call } from './grpc-call.js'

export class ReceivedMessage<Request> {
  constructor(
    private readonly method: Pick<Method<Request, never>, 'request' | 'costOf'>,
    private readonly bytes: Uint8Array,
    private readonly messageBytesMax: number,
  ) {}

  /**
   * Calls `admit` with the cost of the message, and then decodes it. Throws GOETHE_EVENT_TOO_LARGE,
   * GOETHE_INVALID_ARGUMENT, and what `admit` throws.
   */
  decode(admit?: (cost: number) => void): Request {
    const { costOf, request } = this.method
    const costMax = costMaxOf(this.messageBytesMax)
    try {
      const cost = costOf?.(this.bytes, costMax) ?? 0
      if (cost > costMax) throw tooManyItems(costMax)
      admit?.(cost)
      return request.decode(this.bytes)
    } catch (cause) {
      if (cause instanceof GoetheError) throw cause
      throw new GoetheError('GOETHE_INVALID_ARGUMENT', undecodable, { cause })
    }
  }

  /** Decodes the message, and counts its cost as bytes in flight while `work` runs. */
  async use<Result>(
    { context: { admission }, identity }: Call,
    work: (request: Request) => Promise<Result>,
  ): Promise<Result> {
    let held = 0
    try {
      const request = this.decode((cost) => {
        if (cost < heldCostMin) return
        // Decompression and the append itself count bytes of this request too.
        const others = this.messageBytesMax + 2 * this.bytes.length + cost / 4
        const bytes = Math.min(cost, admission.roomBeside(others))
        admission.resize(0, bytes, identity)
        held = bytes
      })
      return await work(request)
    } finally {
      if (held > 0) admission.resize(held, 0, identity)
    }
  }
}

export const undecodable = 'The message cannot be decoded as a request of this method'

/** Usual reads and acknowledgements cost less, so they go on while appends use all bytes in flight. */
const heldCostMin = 1024 * 1024

/**
 * Returns a function for `decode` that counts the highest cost of a stream's messages as bytes in flight,
 * until the stream closes. A reader keeps its query for that long.
 */
export function admitWhileOpen(
  { context: { admission }, identity }: Call,
  stream: Readable,
): (cost: number) => void {
  let held = 0
  return (cost) => {
    const bytes = Math.min(cost, admission.roomBeside(0))
    if (cost < heldCostMin || bytes <= held || stream.destroyed) return
    admission.resize(held, bytes, identity)
    if (held === 0) stream.once('close', () => admission.resize(held, 0, identity))
    held = bytes
  }
}
