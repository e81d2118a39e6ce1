/**
 * Lets requests that wait for events take turns. A browser opens only six connections to a server
 * without HTTP/2. If all of them waited for events, nothing else would ever be sent, not even the
 * appends that the requests wait for.
 */
import type { AbortSignalLike } from '@goethe/core'
import type { CheckedWebOptions } from './options.js'

/** Time for the first bytes of an answer, from when a request is sent. */
const firstMs = 1000

/** A stream may be interrupted if nothing has come for this long. */
const quietMs = 200

/** A stream may be interrupted after this time, even if events keep coming. */
const turnMs = 2000

/** A turn is the permission to keep one request open that waits for events. */
export interface LiveTurn {
  /** Says that data has arrived, which extends the turn. */
  moved(): void
  /** Ends the turn, and gives it to the next request. */
  end(): void
}

/** The client, as the turns see it. */
interface Host {
  readonly options: CheckedWebOptions
  onEnd(signal: AbortSignalLike | undefined, callback: (error: Error) => void): () => void
}

interface Holder extends LiveTurn {
  readonly giveWay: () => void
  /** Until when the others wait for it. */
  until: number
}

interface Waiter {
  readonly giveWay: () => void
  start(turn: LiveTurn): void
}

export class LiveTurns {
  readonly #host: Host
  readonly #holders = new Set<Holder>()
  readonly #waiters = new Set<Waiter>()
  #stopTimer: (() => void) | undefined

  constructor(host: Host) {
    this.#host = host
  }

  /**
   * Resolves when a request may wait for events. `giveWay` is called when it should end, and take
   * another turn. Rejects if the signal fires or the client closes.
   */
  async take(giveWay: () => void, signal: AbortSignalLike | undefined): Promise<LiveTurn> {
    if (this.#holders.size < this.#host.options.liveRequestsMax) return this.#start(giveWay)
    return new Promise((resolve, reject) => {
      const start = (turn: LiveTurn): void => {
        stopListening()
        resolve(turn)
      }
      const waiter = { giveWay, start }
      const stopListening = this.#host.onEnd(signal, (error) => {
        this.#waiters.delete(waiter)
        stopListening()
        reject(error)
      })
      this.#waiters.add(waiter)
      this.#watch()
    })
  }

  #start(giveWay: () => void): LiveTurn {
    const { nowMs } = this.#host.options
    const end = nowMs() + turnMs
    const holder: Holder = {
      giveWay,
      until: nowMs() + firstMs,
      moved: () => {
        holder.until = Math.min(nowMs() + quietMs, end)
      },
      end: () => {
        if (!this.#holders.delete(holder)) return
        const [next] = this.#waiters
        if (next === undefined) return
        this.#waiters.delete(next)
        next.start(this.#start(next.giveWay))
      },
    }
    this.#holders.add(holder)
    return holder
  }

  /** Ends turns that are over, as long as somebody waits. */
  #watch(): void {
    if (this.#stopTimer !== undefined || this.#waiters.size === 0) return
    const { clock, nowMs } = this.#host.options
    this.#stopTimer = clock.setTimer(() => {
      this.#stopTimer = undefined
      let left = this.#waiters.size
      for (const { until, giveWay } of this.#holders) {
        if (left-- === 0) break
        if (until <= nowMs()) giveWay()
      }
      this.#watch()
    }, quietMs)
  }
}
