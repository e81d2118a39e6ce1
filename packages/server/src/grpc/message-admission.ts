/**
 * Limits the memory for incoming gRPC messages. grpc-js buffers a message before anything checks
 * who sent it: one for each stream, each up to `limits.messageBytesMax`. So this interceptor sees
 * the chunks first:
 *
 * - Buffered bytes, and those that decompression will produce, count as in flight.
 * - Unknown callers can send only small messages.
 * - Only callers with the right to append can send messages as large as events need.
 *
 * It also replaces the status with which grpc-js reports an invalid request as an internal error.
 */
import type {
  Metadata,
  ServerInterceptingCall,
  ServerInterceptor,
  StatusObject,
} from '@grpc/grpc-js'
import { status as grpcStatus } from '@grpc/grpc-js'
import type { ServerHttp2Stream } from 'node:http2'
import { GoetheError } from '@goethe/core'
import { goetheError } from '@goethe/protocol'
import { stranger } from '../limits/admission.js'
import { appendsForbidden } from '../auth/authorized-log.js'
import { allowsAll, allowsSomewhere } from '../grants.js'
import type { Identity } from '../identity.js'
import type { ServerContext } from '../server-context.js'
import { SlowInput } from '../limits/slow-input.js'
import { type SurfaceCall, callerOf, serviceError } from './grpc-call.js'
import { undecodable } from './received-message.js'

/**
 * How many bytes the server buffers for unknown callers, such as health checks, which may arrive in
 * two pieces.
 */
const unknownBytesMax = 16 * 1024

/**
 * How many bytes the server buffers for callers without the right to append, which send
 * acknowledgements, for example.
 */
const otherBytesMax = 1024 * 1024

/** Deflate expands one byte to at most this many. */
const inflationMax = 1032

/** One byte that says whether the message is compressed, and four for its length. */
const headLength = 5

/**
 * The parts of a grpc-js call that this file uses. `stream`, `metadata` and `handleDataFrame` are
 * internal to grpc-js; tests check them.
 */
interface IncomingCall extends Pick<SurfaceCall, 'getPeer' | 'getAuthContext'> {
  readonly stream: ServerHttp2Stream
  readonly metadata: Metadata
  handleDataFrame(chunk: Buffer): void
  sendStatus(status: Partial<StatusObject>): void
}

/** Returns the interceptor, which runs before all services. */
export function messageAdmission(context: ServerContext): ServerInterceptor {
  return (_method, next) => {
    const call = next as unknown as IncomingCall
    const { sendStatus, handleDataFrame } = call
    call.sendStatus = (status) => {
      sendStatus.call(call, clearStatus(status, context))
    }
    let gate: MessageGate | undefined
    call.handleDataFrame = (chunk) => {
      if (gate === undefined && isOneMessage(chunk)) handleDataFrame.call(call, chunk)
      else {
        gate ??= new MessageGate(context, call, (data) => handleDataFrame.call(call, data))
        gate.take(chunk)
      }
    }
    return next as unknown as ServerInterceptingCall
  }
}

/** True for a chunk that is one whole, uncompressed message, as nearly all are. */
function isOneMessage(chunk: Buffer): boolean {
  return (
    chunk.length >= headLength &&
    chunk[0] === 0 &&
    chunk.readUInt32BE(1) === chunk.length - headLength
  )
}

/** Checks the chunks of a call whose messages arrive in pieces or compressed. */
class MessageGate {
  readonly #context: ServerContext
  readonly #call: IncomingCall
  readonly #deliver: (chunk: Buffer) => void
  /** `stranger` until the caller is identified. */
  #caller: Identity = stranger
  #refused = false
  /** The number of bytes that count as in flight. */
  #held = 0
  /** Set while a message is incomplete. */
  #slow: SlowInput | undefined
  /** The head of the current message, and how many bytes of the message are still missing. */
  readonly #head = Buffer.alloc(headLength)
  #headCount = 0
  #missing = 0

  constructor(context: ServerContext, call: IncomingCall, deliver: (chunk: Buffer) => void) {
    this.#context = context
    this.#call = call
    this.#deliver = deliver
    // Runs before the listener of grpc-js, which would take an incomplete message for a complete
    // one.
    call.stream.prependListener('end', () => {
      if (this.#headCount > 0) this.#refuse(invalid('The message ends before it is complete'))
    })
    call.stream.once('close', () => {
      this.#hold(0)
      this.#watch(false)
    })
  }

  take(chunk: Buffer): void {
    if (this.#refused) return
    const held = this.#heldAfter(chunk)
    this.#watch(this.#headCount > 0)
    try {
      this.#admit(held)
    } catch (error) {
      if (this.#caller === stranger) this.#deliverWhenKnown(chunk, held)
      else this.#refuse(error)
      return
    }
    this.#deliver(chunk)
  }

  /** Counts the bytes as in flight. Throws if the caller cannot have that many buffered. */
  #admit(bytes: number): void {
    const { grants } = this.#caller
    const takesEvents = allowsSomewhere(grants, 'append') || allowsAll(grants, 'admin', '')
    const max = this.#caller === stranger ? unknownBytesMax : takesEvents ? Infinity : otherBytesMax
    if (bytes > max) throw appendsForbidden()
    this.#hold(bytes)
  }

  /** Times out an incomplete message that stalls, because its first bytes occupy memory. */
  #watch(isIncomplete: boolean): void {
    if (!isIncomplete) {
      this.#slow?.end()
      this.#slow = undefined
      return
    }
    const { clock, config } = this.#context
    this.#slow?.moved()
    this.#slow ??= new SlowInput({
      clock,
      keepalive: config.keepalive,
      isPaused: () => this.#call.stream.isPaused(),
      onStall: (error) => {
        this.#refuse(error)
      },
    })
  }

  /**
   * Returns how many bytes grpc-js holds after this chunk. It gets the next chunk only after it has
   * passed on all complete messages.
   */
  #heldAfter(chunk: Buffer): number {
    const { messageBytesMax } = this.#context.config.limits
    const head = this.#head
    let unpacked = 0
    let offset = 0
    while (offset < chunk.length) {
      if (this.#headCount < headLength) {
        head[this.#headCount++] = chunk[offset++]!
        if (this.#headCount < headLength) continue
        this.#missing = head.readUInt32BE(1)
      } else {
        const taken = Math.min(this.#missing, chunk.length - offset)
        this.#missing -= taken
        offset += taken
      }
      if (this.#missing > 0) continue
      const size = head.readUInt32BE(1)
      if (head[0] !== 0) unpacked += size + Math.min(size * inflationMax, messageBytesMax)
      this.#headCount = 0
    }
    const gathered = this.#headCount < headLength ? 0 : head.readUInt32BE(1) - this.#missing
    return gathered + unpacked
  }

  #hold(bytes: number): void {
    if (bytes === this.#held) return
    this.#context.admission.resize(this.#held, bytes, this.#caller)
    this.#held = bytes
  }

  #deliverWhenKnown(chunk: Buffer, held: number): void {
    const { stream } = this.#call
    stream.pause()
    callerOf(this.#context, this.#call)
      .then((caller) => {
        if (this.#refused || stream.destroyed) return
        // From now on the bytes count for this caller.
        this.#hold(0)
        this.#caller = caller
        this.#admit(held)
        // Resume first, because grpc-js may pause the stream again when it gets the chunk.
        stream.resume()
        this.#deliver(chunk)
      })
      .catch((error: unknown) => {
        this.#refuse(error)
      })
  }

  #refuse(error: unknown): void {
    this.#refused = true
    this.#hold(0)
    this.#watch(false)
    this.#call.sendStatus(serviceError(goetheError(error)) as Partial<StatusObject>)
  }
}

/**
 * Replaces the status of grpc-js for a request that it cannot read with an error that tells the
 * caller what is wrong.
 */
function clearStatus(
  status: Partial<StatusObject>,
  { config }: ServerContext,
): Partial<StatusObject> {
  const { code, details = '' } = status
  const reason = code === grpcStatus.OK ? undefined : unreadable(details)
  if (reason !== undefined) return serviceError(invalid(reason)) as StatusObject
  if (code === grpcStatus.RESOURCE_EXHAUSTED && details.startsWith('Received message ')) {
    return serviceError(
      new GoetheError(
        'GOETHE_EVENT_TOO_LARGE',
        `The message has more than ${config.limits.messageBytesMax} bytes (limits.messageBytesMax); send less at once`,
      ),
    ) as StatusObject
  }
  return status
}

function unreadable(details: string): string | undefined {
  if (details.startsWith('Error deserializing request')) {
    return undecodable
  }
  if (details.startsWith('Failed to decompress')) {
    return "The message cannot be decompressed with its 'grpc-encoding'"
  }
  if (/^Received (no request|a second request) message/.test(details)) {
    return 'The request must have exactly one message'
  }
  return details.startsWith('Invalid grpc-timeout') ? details : undefined
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message)
}
