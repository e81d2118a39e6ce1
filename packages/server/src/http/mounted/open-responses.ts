import type { ServerResponse } from 'node:http'
import type { Clock } from '@goethe/core'

/** The responses that a mounted handler is still writing. It must leave the application's other connections alone. */
export class OpenResponses {
  readonly #clock: Clock
  readonly #open = new Set<ServerResponse>()
  #onEmpty: (() => void) | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  add(response: ServerResponse): void {
    this.#open.add(response)
    response.once('close', () => {
      this.#open.delete(response)
      if (this.#open.size === 0) this.#onEmpty?.()
    })
  }

  /** Waits for their ends, and cuts off those that are open at the deadline. */
  async end(deadlineMs: number): Promise<void> {
    if (this.#open.size === 0) return
    let cancel!: () => void
    await new Promise<void>((resolve) => {
      this.#onEmpty = resolve
      cancel = this.#clock.setTimer(resolve, deadlineMs)
    })
    cancel()
    for (const response of this.#open) response.destroy()
  }
}
