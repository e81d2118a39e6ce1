/** A log that has restarted delivers events again whose commands still run. Such an event waits for them here. */
import type { Delivery } from '@goethe/core'
import { RunningHandlers } from '@goethe/core/internal'

export class DeliveryTurns {
  readonly #running = new RunningHandlers()
  readonly #orderBy: string | undefined

  constructor(orderBy: string | undefined) {
    this.#orderBy = orderBy
  }

  /**
   * Runs the work after that for the same event or the same order. Resolves with undefined, and does not run it,
   * if the log has taken the delivery back meanwhile.
   */
  async run<Result>(
    delivery: Pick<Delivery, 'event' | 'extend'>,
    work: () => Promise<Result>,
  ): Promise<{ result: Result } | undefined> {
    const turn = this.#running.enter('', delivery.event, this.#orderBy)
    try {
      if (turn.ready !== undefined) {
        await turn.ready
        if (!isStillOpen(delivery)) return undefined
      }
      return { result: await work() }
    } finally {
      turn.end()
    }
  }
}

function isStillOpen(delivery: Pick<Delivery, 'extend'>): boolean {
  try {
    delivery.extend()
    return true
  } catch {
    return false
  }
}
