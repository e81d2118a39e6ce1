/** Decides whether a request of an idempotent producer is new, repeated, or out of order. */

/** A request of a producer: the sequence counts the requests of an epoch from 0. */
export interface Producer {
  readonly id: string
  readonly epoch: number
  readonly seq: number
}

export type Order =
  | { readonly type: 'next' }
  | { readonly type: 'repeated' }
  /** A later epoch has begun, so another instance of the producer has taken over. */
  | { readonly type: 'fenced' }
  | { readonly type: 'gap'; readonly expected: number }
  /** An epoch can only begin with sequence 0. */
  | { readonly type: 'late' }

/** `last` is the producer's last request that was carried out. */
export function orderOf(asked: Producer, last: Producer | undefined): Order {
  if (last === undefined) return asked.seq === 0 ? { type: 'next' } : { type: 'gap', expected: 0 }
  if (asked.epoch < last.epoch) return { type: 'fenced' }
  if (asked.epoch > last.epoch) return { type: asked.seq === 0 ? 'next' : 'late' }
  if (asked.seq <= last.seq) return { type: 'repeated' }
  const expected = last.seq + 1
  return asked.seq === expected ? { type: 'next' } : { type: 'gap', expected }
}
