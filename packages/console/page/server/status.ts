/** What the status says about the kind of log. It does not change while the server runs. */
import { Store } from '../store.js'
import type { LogStatus } from './answers.js'
import { indexInterval } from './index-interval.js'
import { type RequestOptions, call } from './request.js'

export const isInPostgres = new Store(false)

/** True also while the status is unknown, because a cluster may be in trouble then. */
export const mayBeInCluster = new Store(true)

/** Undefined for a console in an application, and for that of `goethe open` on a directory or a database. */
export const grpcListener = new Store<LogStatus['grpc']>(undefined)

export async function loadStatus(path: string, options: RequestOptions): Promise<LogStatus> {
  const status = await call<LogStatus>(path, options)
  indexInterval.set(status.indexIntervalMs)
  mayBeInCluster.set(status.isInCluster === true)
  isInPostgres.set(status.postgres !== undefined)
  grpcListener.set(status.grpc)
  return status
}
