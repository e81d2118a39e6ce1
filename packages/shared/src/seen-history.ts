/** What a process knows of the log's history. Each new owner must have all of it. */
import type { EventLogApi, Receipt } from '@goethe/core'
import { pointOfId } from '@goethe/core/internal/arguments'

export class SeenHistory {
  /** The last point of an owner that this process has accepted. */
  point: string | undefined
  /** The last event that a receipt has named. A killed owner may not have reported it. */
  #lastId = 0n

  readonly noteReceipts = <Result extends Receipt | Receipt[]>(result: Result): Result => {
    if (Array.isArray(result)) for (const receipt of result) this.noteReceipts(receipt)
    else if (result.lastId > this.#lastId) this.#lastId = result.lastId
    return result
  }

  /** Whether the log lacks something that this process has seen. */
  async isLackedBy(log: Pick<EventLogApi, 'history'>): Promise<boolean> {
    for (const includes of [this.point, pointOfId(this.#lastId)])
      if ((await log.history({ includes })).includes === false) return true
    return false
  }
}
