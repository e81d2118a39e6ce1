/** No crash, takeover, change of the leader or restore of the latest state may cost the log a point. */
import type { EventLogApi } from '@goethe/core'
import { check } from '../check.js'

export class Points {
  readonly #seen: string[] = []

  /** Call it between the rounds. */
  async judge(log: EventLogApi): Promise<void> {
    // An earlier release has no points.
    if (log.history === undefined) return
    for (const point of new Set([...this.#seen.slice(0, 1), ...this.#seen.slice(-1)])) {
      const { includes } = await log.history({ includes: point })
      check('Histories do not mix', includes === true, 'the log has lost the point', point)
    }
    this.#seen.push((await log.history()).point)
  }
}
