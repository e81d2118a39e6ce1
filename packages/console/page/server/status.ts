/** What the status says about the kind of log. It does not change while the server runs. */
import { Store } from '../store.js'
import type { LogStatus } from './answers.js'
import { indexInterval } from './index-interval.js'
import { call } from './request.js'

export const isInPostgres = new Store(false)

/** True also while the status is unknown, because a cluster may be in trouble then. */
export const mayBeInCluster = new Store(true)

export async function loadStatus(): Promise<void> {
  const status = await call<LogStatus>('v1/status').catch(() => undefined)
  if (status === undefined) return
  indexInterval.set(status.indexIntervalMs)
  mayBeInCluster.set(status.isInCluster === true)
  isInPostgres.set(status.postgres !== undefined)
}
