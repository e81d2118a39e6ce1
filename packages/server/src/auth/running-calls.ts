/**
 * Ends streams whose callers may no longer continue. The server identifies a caller when its call
 * begins, but a stream may last for months. So a stream ends when the token or certificate of its
 * caller expires, or when a new configuration removes rights that the caller had at the start. The
 * client then calls again, and the new rules apply.
 */
import { type Clock, GoetheError, isGoetheError } from '@goethe/core'
import type { Identity } from '../identity.js'
import { includes } from '../grants.js'

export interface RunningCall {
  readonly identity: Identity
  /** Identifies the caller again, by the credentials that it presented when the call began. */
  identify(): Promise<Identity>
  /** Ends the call with an error for its caller. */
  end(error: GoetheError): void
  /**
   * True for a call that does one task and then ends, such as a backup. It may finish after the
   * credentials have expired.
   */
  outlivesExpiry?: boolean | undefined
}

export class RunningCalls {
  readonly #clock: Clock
  readonly #calls = new Set<RunningCall>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Watches a call until the returned function is called. */
  begin(call: RunningCall): () => void {
    this.#calls.add(call)
    const cancel = call.outlivesExpiry === true ? undefined : this.#endWhenExpired(call)
    return () => {
      this.#calls.delete(call)
      cancel?.()
    }
  }

  /** Ends the calls of callers that are no longer known or have lost a right. */
  async recheck(): Promise<void> {
    for (const call of this.#calls) {
      const { name, grants } = call.identity
      try {
        const now = await call.identify()
        if (now.name === name && includes(now.grants, grants)) continue
        call.end(ended('The permissions of this caller have changed'))
      } catch (error) {
        // The token issuer does not answer, which says nothing about the caller.
        if (isGoetheError(error, 'GOETHE_UNAVAILABLE')) continue
        call.end(ended('The credentials of this caller were removed'))
      }
    }
  }

  #endWhenExpired(call: RunningCall): (() => void) | undefined {
    const { expiresAtMs } = call.identity
    if (expiresAtMs === undefined) return undefined
    let cancel: () => void
    const wait = (): void => {
      const leftMs = expiresAtMs - Number(this.#clock.now() / 1_000_000n)
      // Certificates last longer than the longest timer.
      if (leftMs > 0) cancel = this.#clock.setTimer(wait, leftMs, 'background')
      else call.end(ended('The credentials of this caller have expired'))
    }
    cancel = () => undefined
    wait()
    return () => {
      cancel()
    }
  }
}

/** Clients call again after GOETHE_CANCELLED. */
function ended(reason: string): GoetheError {
  return new GoetheError('GOETHE_CANCELLED', `${reason}: call again`)
}
