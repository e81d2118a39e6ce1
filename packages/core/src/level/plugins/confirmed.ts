import type { Store } from '../store/store.js'

/** Confirms the leadership if a call wrote nothing. Otherwise a former leader could respond from a stale state. */
export async function confirmed<Result extends { count: number }>(
  store: Store,
  result: Result,
): Promise<Result> {
  if (result.count === 0) await store.confirm()
  return result
}
