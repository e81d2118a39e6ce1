/**
 * Refuses a server before release 0.14, which takes the id of an event for its time. Only the calls that such a server
 * would misread in silence wait for this check, and only until the server has passed it once.
 */
import { GoetheError, isGoetheError } from '@goethe/core'
import type { AppendPart } from '@goethe/core/internal/append'
import type { AppendGate } from './connection/append-gate.js'
import { passedStatus } from './passed-status.js'

export interface CheckedServer {
  readonly gate: AppendGate
  status(): Promise<{ readonly keepsTimes?: boolean }>
  /** Rejects the appends that the gate has delayed. */
  refuseUnsent(error: GoetheError): void
}

export class ReleaseCheck {
  readonly #server: CheckedServer
  #hasPassed = false
  #checking: Promise<void> | undefined

  constructor(server: CheckedServer) {
    this.#server = server
  }

  /** Rejects if the server is too old, or cannot be reached. */
  async assert(): Promise<void> {
    if (!this.#hasPassed) await (this.#checking ??= this.#check())
  }

  /** If a part has a time, delays all appends until the check has ended, so that they keep their order. */
  beforeAppend(part: AppendPart): void {
    if (this.#hasPassed || part.time === undefined) return
    const letAppendsGo = this.#server.gate.delayAppends()
    void this.assert().then(letAppendsGo, (error: unknown) => {
      if (isGoetheError(error) && error.details.needsNewerServer) this.#server.refuseUnsent(error)
      letAppendsGo()
    })
  }

  async #check(): Promise<void> {
    const status = await passedStatus(this.#server.status()).finally(() => {
      this.#checking = undefined
    })
    if (status !== undefined && !status.keepsTimes) throw tooOldServer()
    this.#hasPassed = true
  }
}

export function tooOldServer(): GoetheError {
  return new GoetheError(
    'GOETHE_FORMAT',
    'The server runs a release before 0.14, which cannot serve a client after 0.14: upgrade it',
    { details: { needsNewerServer: true } },
  )
}
