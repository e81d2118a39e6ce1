/** Default maximum of the first delay. */
const firstMsDefault = 50

/**
 * Exponential backoff with jitter: the delay before the next retry. The maximum doubles with each
 * retry, from `firstMs` (50 ms) up to `maxMs`; the delay is random in its upper half, so that
 * clients that lost the same server do not all return at once (Brooker, "Exponential Backoff And
 * Jitter", AWS 2015). `random` returns 0 up to 1.
 */
export function backoffMs(
  failures: number,
  random: () => number,
  maxMs: number,
  firstMs = firstMsDefault,
): number {
  const ceiling = Math.min(firstMs * 2 ** Math.min(failures, 20), maxMs)
  return Math.round(ceiling * (0.5 + random() / 2))
}
