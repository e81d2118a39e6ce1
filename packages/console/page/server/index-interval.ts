import { Store } from '../store.js'
import { call } from './request.js'

/** The interval of the log's index in milliseconds; the default, unless the server tells it. */
export const indexInterval = new Store(3_600_000)

export async function loadIndexInterval(): Promise<void> {
  const status = await call<{ indexIntervalMs: number }>('v1/status').catch(() => undefined)
  if (status !== undefined) indexInterval.set(status.indexIntervalMs)
}
