/**
 * While the log cannot write, a program may be unable to keep its deliveries: its requests wait behind an ack, or a
 * refusal sends it to other servers. So the server checks each worker once a second, and extends its deliveries itself
 * if the program is in that position.
 */
import type { Clock } from '@goethe/core'

const checkIntervalMs = 1000

export interface Watched {
  /** The oldest ack or nack that the program waits for. */
  readonly awaited?: object | undefined
  /** True if the program cannot extend its deliveries while the server refuses writes. A stream can. */
  readonly usesRequests?: boolean
  extendAll(): void
}

export class OutageWatch {
  readonly #clock: Clock
  readonly #isCutOff: () => boolean
  readonly #refusesWrites: () => boolean
  /** Each worker, with its `awaited` at the last check. If that is still the same, the write is stuck. */
  readonly #watched = new Map<Watched, object | undefined>()
  #stopTimer: (() => void) | undefined

  constructor(clock: Clock, isCutOff: () => boolean, refusesWrites: () => boolean) {
    this.#clock = clock
    this.#isCutOff = isCutOff
    this.#refusesWrites = refusesWrites
  }

  add(instance: Watched): void {
    if (this.#watched.set(instance, undefined).size === 1) this.#schedule()
  }

  delete(instance: Watched): void {
    this.#watched.delete(instance)
    if (this.#watched.size === 0) this.#stopTimer?.()
  }

  #schedule(): void {
    this.#stopTimer = this.#clock.setTimer(() => this.#check(), checkIntervalMs, 'background')
  }

  #check(): void {
    this.#schedule()
    const isCutOff = this.#isCutOff()
    const refusesWrites = this.#refusesWrites()
    for (const [instance, before] of this.#watched) {
      const { awaited } = instance
      this.#watched.set(instance, awaited)
      const refuses = isCutOff || (refusesWrites && instance.usesRequests === true)
      if (refuses || (awaited !== undefined && awaited === before)) instance.extendAll()
    }
  }
}
