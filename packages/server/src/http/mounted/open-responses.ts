import type { Writable } from 'node:stream'
import type { Clock } from '@goethe/core'
import { startWait } from '@goethe/core/internal/api'

/** The responses that a mounted handler is still writing. It must leave the application's other connections alone. */
export class OpenResponses {
  readonly #clock: Clock
  readonly #open = new Map<Writable, () => void>()
  #onEmpty: (() => void) | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  add(response: Writable, cutOff: () => void = () => response.destroy()): void {
    this.#open.set(response, cutOff)
    response.once('close', () => {
      this.#open.delete(response)
      if (this.#open.size === 0) this.#onEmpty?.()
    })
  }

  /** Waits for their ends, and cuts off those that are open at the deadline. */
  async end(deadlineMs: number): Promise<void> {
    if (this.#open.size === 0) return
    const { ended, end } = startWait(this.#clock, deadlineMs)
    this.#onEmpty = end
    await ended
    for (const cutOff of this.#open.values()) cutOff()
  }
}
