/**
 * Refuses an append whose time a server of release 0.13 would move by more than a minute. Only a time that is so long
 * ago needs the server's status, and only until the server has said that it keeps times.
 */
import {
  type AbortSignalLike,
  ArgumentError,
  type Clock,
  GoetheError,
  isGoetheError,
} from '@goethe/core'
import {
  type AppendPart,
  abortedError,
  dateOf,
  firstMovedPart,
  onAbort,
} from '@goethe/core/internal'
import { isPassing } from './connection/error-kinds.js'
import { type EarlierServer, type TimeStatus, needsUpgrade } from './earlier-server.js'

export class PastAppends {
  readonly #server: EarlierServer
  readonly #clock: Clock
  #needsChecks = true
  #status: Promise<TimeStatus | undefined> | undefined
  /** Later appends wait behind those that wait for a status, so that all keep their order. */
  #queue: Promise<void> | undefined
  #waiting = 0
  /** The latest time that has passed a check. A status may not show its append yet. */
  #latest = 0n

  constructor(server: EarlierServer, clock: Clock) {
    this.#server = server
    this.#clock = clock
  }

  get isIdle(): boolean {
    return this.#waiting === 0
  }

  /** False if an append, or this part of it, may go to the server at once. */
  delays({ time }: AppendPart): boolean {
    return this.#waiting > 0 || (time !== undefined && this.#needsChecks)
  }

  /** Calls `send` in its turn, unless the append is refused. */
  send<Result>(
    parts: readonly AppendPart[],
    signal: AbortSignalLike | undefined,
    send: () => Promise<Result>,
  ): Promise<Result> {
    const now = this.#clock.now()
    const isPast = this.#needsChecks && firstMovedPart(parts, now, now) !== undefined
    if (!isPast && this.#waiting === 0) return send()
    this.#waiting++
    const status = isPast ? (this.#status ??= this.#ask()) : undefined
    return new Promise((resolve, reject) => {
      const stopListening = signal && onAbort(signal, () => reject(abortedError(signal)))
      this.#queue = Promise.allSettled([this.#queue, status]).then(([, outcome]) => {
        stopListening?.()
        this.#waiting--
        if (signal?.aborted) reject(abortedError(signal))
        else if (outcome.status === 'rejected') reject(outcome.reason as Error)
        else resolve(this.#sendChecked(parts, outcome.value, send))
      })
    })
  }

  async #sendChecked<Result>(
    parts: readonly AppendPart[],
    status: TimeStatus | undefined,
    send: () => Promise<Result>,
  ): Promise<Result> {
    if (status === undefined) return send()
    if (status.lastId > this.#latest) this.#latest = status.lastId
    const moved = firstMovedPart(parts, this.#latest, this.#clock.now())
    if (moved !== undefined) {
      const time = dateOf(moved.time!).toISOString()
      throw needsUpgrade(
        `so it would give the event of ${time} in topic '${moved.topic}' a later time`,
      )
    }
    for (const { time = 0n } of parts) if (time > this.#latest) this.#latest = time
    try {
      return await send()
    } catch (error) {
      this.#latest = 0n
      throw error
    }
  }

  /** Resolves with undefined if the appends need no check, or if a gateway does not pass the status. */
  async #ask(): Promise<TimeStatus | undefined> {
    try {
      const status = await this.#server.status()
      if (!status.keepsTimes) return status
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_DEADLINE')) throw unreachable(error)
      if (isGoetheError(error) && isPassing(error)) throw error
      // The append itself reports all other errors, such as a refused token.
      if (!(error instanceof ArgumentError)) return undefined
    } finally {
      this.#status = undefined
    }
    this.#needsChecks = false
    return undefined
  }
}

/** GOETHE_DEADLINE would mean that the append may be stored. */
function unreachable(cause: GoetheError): GoetheError {
  return new GoetheError('GOETHE_UNAVAILABLE', cause.message, { cause })
}
