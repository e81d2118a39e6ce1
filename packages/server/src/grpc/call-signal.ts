import type { ServerUnaryCall } from '@grpc/grpc-js'
import type { AbortSignalLike } from '@goethe/core'

export type CancellableCall = Pick<ServerUnaryCall<unknown, unknown>, 'cancelled' | 'once' | 'off'>

/** Fires when the caller goes away. An AbortController would take a tenth of the time of an append. */
export class CallSignal implements AbortSignalLike {
  readonly reason = 'The caller closed the connection'
  readonly #call: CancellableCall

  constructor(call: CancellableCall) {
    this.#call = call
  }

  get aborted(): boolean {
    return this.#call.cancelled
  }

  addEventListener(_type: 'abort', listener: () => void): void {
    this.#call.once('cancelled', listener)
  }

  removeEventListener(_type: 'abort', listener: () => void): void {
    this.#call.off('cancelled', listener)
  }
}
