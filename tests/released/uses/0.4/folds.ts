import { fold as foldOfClient } from '@goethe/client'
import {
  type BasicLogApi,
  type Clock,
  type DecideResult,
  type FoldLog,
  type FoldOptions,
  type Snapshot,
  decide,
  fold,
} from '@goethe/core'

const count: FoldOptions<number> = { initial: () => 0, evolve: (sum) => sum + 1 }

export async function folded(log: FoldLog, clock: Clock): Promise<Snapshot<number>> {
  const snapshot: Snapshot<number> = await fold(log, 'orders', {
    ...count,
    match: { types: ['Placed'] },
    in: ['orders', 'returns'],
    cache: 'count',
    attemptsMax: 3,
    signal: AbortSignal.timeout(1000),
    clock,
  })
  const { state, position } = await foldOfClient(log, 'orders', { ...count, snapshot })
  return { state, position }
}

/** A program may stand in for `fold`, for example in its tests. */
export const stored: Awaited<ReturnType<typeof folded>> = { state: 1, position: '' }

export async function decided(log: BasicLogApi, snapshot: Snapshot<number>): Promise<unknown[]> {
  const once: DecideResult<number> = await decide(
    log,
    'orders',
    { ...count, idempotencyKey: 'order-1' },
    () => ({ events: ['Placed'], others: [{ topic: 'stock', events: ['Reserved'] }] }),
  )
  const cached = await decide(log, 'orders', { ...count, cache: 'count' }, () => [])
  const continued = await decide(log, 'orders', { ...count, snapshot }, () => [])
  return [
    once.repeated === true,
    once.otherReceipts?.map(({ lastId }) => lastId),
    cached.position.trim(),
    continued.position.trim(),
  ]
}
