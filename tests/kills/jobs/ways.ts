/** The kinds of log on which the jobs run. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { connect } from '@goethe/client'
import { connect as connectOverHttp } from '@goethe/client/web'
import type { BasicLogApi } from '@goethe/core'
import { openPostgresLog } from '@goethe/postgres'
import { openSharedLog } from '@goethe/shared'
import { openLog } from '@goethe/store'
import {
  PostgresServer,
  hasPostgres,
} from '../../../packages/postgres/tests-support/postgres-server.js'
import { LocalCluster, hasEtcd } from '../../cluster/local-cluster.js'
import { startServerProcess } from '../../server/server-process.js'

export const ways = ['directory', 'shared', 'grpc', 'http', 'postgres', 'cluster'] as const
export type Way = (typeof ways)[number]

/** Whether a single worker has the log in its own process. */
export function isEmbedded(way: Way): boolean {
  return way === 'directory' || way === 'shared'
}

export interface Target {
  readonly way: Way
  /** The path of a directory, the address of a server or a database, or those of a cluster with commas between them. */
  readonly address: string
}

export interface Provided extends AsyncDisposable {
  readonly target: Target
  readonly cluster?: LocalCluster
}

/** Only a hang takes this long. */
const deadlineMs = 120_000

/** Starts what the workers connect to. */
export async function provide(way: Way, folder: string): Promise<Provided> {
  const data = join(folder, 'log')
  const provided = (address: string, owner?: AsyncDisposable): Provided => ({
    target: { way, address },
    [Symbol.asyncDispose]: async () => owner?.[Symbol.asyncDispose](),
  })
  if (isEmbedded(way)) return provided(data)
  if (way === 'postgres') {
    assert.ok(hasPostgres, "Install Debian's package postgresql")
    const database = await PostgresServer.start()
    return provided(database.address, database)
  }
  if (way === 'cluster') {
    assert.ok(hasEtcd, "Install Debian's package etcd-server")
    const cluster = await LocalCluster.start()
    return { cluster, ...provided(cluster.addresses.join(), cluster) }
  }
  const server = await startServerProcess({ data })
  return provided(way === 'http' ? server.url : server.address, server)
}

export async function open({ way, address }: Target): Promise<BasicLogApi & AsyncDisposable> {
  if (way === 'directory') return openLog(address)
  if (way === 'shared') return openSharedLog(address)
  if (way === 'postgres') return openPostgresLog(address, { deadlineMs })
  if (way === 'http') return connectOverHttp(address, { deadlineMs })
  return connect(address.split(','), { deadlineMs, connectTimeoutMs: deadlineMs })
}
