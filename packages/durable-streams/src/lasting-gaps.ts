import { BoundedCache } from '@goethe/core/internal/support'
import type { Producer } from './producer-order.js'

export const gapRefusalsMax = 50
const requestsMax = 10_000
const rememberedMs = 60_000

/**
 * Notices gaps in a producer's sequence that will never close, as after a deletion or a restore.
 * Clients take a gap for requests that overtook each other, and would repeat theirs without end.
 */
export class LastingGaps {
  readonly #refusals = new BoundedCache<number>(requestsMax)

  /** Counts a refusal. Returns true if the same request has met the same gap too often. */
  count(topic: string, { id, epoch, seq }: Producer, expected: number, now: bigint): boolean {
    const nowMs = Number(now / 1_000_000n)
    const key = [topic, epoch, seq, expected, id].join(':')
    const refusals = (this.#refusals.get(key, nowMs) ?? 0) + 1
    this.#refusals.set(key, refusals, nowMs + rememberedMs)
    return refusals > gapRefusalsMax
  }
}
