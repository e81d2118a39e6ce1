/**
 * One stream of a read. When a reader stops, it ends its request, and the server then ends the
 * stream. It does not cancel the call, because that resets an HTTP/2 stream, and Node.js closes a
 * connection after many resets, together with all other calls on it.
 */
import type { ClientDuplexStream, Client as GrpcClient, Metadata } from '@grpc/grpc-js'
import type { Clock } from '@goethe/core'
import {
  type ReadMessage,
  endingReadsHeader,
  eventLogMethods,
  type messages,
} from '@goethe/protocol'
import { openDuplex } from './connection/calls.js'
import type { HeartbeatWatch } from './connection/heartbeat-watch.js'

interface ReadStreamOptions {
  clock: Clock
  endsReads: boolean
  heartbeats: HeartbeatWatch | undefined
}

/** Time for a server to end a stream after its reader has left. */
const endTimeoutMs = 5000

export class ReadStream {
  readonly #call: ClientDuplexStream<messages.ReadRequest, ReadMessage>
  readonly #clock: Clock
  /**
   * True if the headers of an earlier call have said that the server ends a read when its request ends. A gateway may
   * drop them.
   */
  readonly #endsReads: boolean
  #error: Error | undefined
  #isOver = false
  #isLeft = false
  #wake: () => void = () => undefined

  constructor(
    client: GrpcClient,
    request: messages.ReadRequest,
    metadata: Metadata,
    { clock, endsReads, heartbeats }: ReadStreamOptions,
  ) {
    this.#clock = clock
    this.#endsReads = endsReads
    if (endsReads) metadata.set(endingReadsHeader, '1')
    heartbeats?.ask(metadata)
    const call = openDuplex(client, eventLogMethods.read, metadata)
    this.#call = call
    const wake = (): void => {
      this.#wake()
    }
    call.on('readable', wake)
    call.on('end', () => {
      this.#isOver = true
      wake()
    })
    call.on('error', (error) => {
      this.#isOver = true
      this.#error = error
      wake()
    })
    heartbeats?.watch(call, client)
    call.write(request)
    if (!endsReads) call.end()
  }

  /** Listens to the call's headers or its end. */
  once(event: 'metadata' | 'status', listener: (metadata: Metadata) => void): void {
    this.#call.once(event, listener)
  }

  /**
   * Returns the next message; undefined at the end, or once the reader has left. Rejects with the
   * error of the call.
   */
  async next(): Promise<ReadMessage | undefined> {
    while (!this.#isLeft) {
      const message = this.#call.read() as ReadMessage | null
      if (message !== null) return message
      if (this.#error !== undefined) throw this.#error
      if (this.#isOver) return undefined
      await new Promise<void>((resolve) => {
        this.#wake = resolve
      })
    }
    return undefined
  }

  /** Cancels the call: `next` rejects. */
  cancel(): void {
    this.#call.cancel()
  }

  /** Ends the request, and lets the server end the stream. */
  leave(): void {
    if (this.#isLeft) return
    this.#isLeft = true
    this.#wake()
    if (this.#isOver) return
    if (!this.#endsReads) {
      this.#call.cancel()
      return
    }
    const call = this.#call
    call.end()
    // Messages in flight must be consumed, because the end of the stream comes after them.
    const discard = (): void => {
      while (call.read() !== null);
    }
    call.on('readable', discard)
    discard()
    const stopTimer = this.#clock.setTimer(() => call.cancel(), endTimeoutMs, 'background')
    call.once('status', stopTimer)
  }
}
