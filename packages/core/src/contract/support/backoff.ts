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
  const ceiling = doubledMs(Math.min(failures, 20), firstMs, maxMs)
  return Math.round(ceiling * (0.5 + random() / 2))
}

/** Exponential backoff without jitter: `firstMs`, doubled that often, up to `maxMs`. */
export function doubledMs(doublings: number, firstMs: number, maxMs: number): number {
  // Without the bound, the power would become Infinity, and a first delay of 0 would give NaN.
  return Math.min(firstMs * 2 ** Math.min(doublings, 64), maxMs)
}
