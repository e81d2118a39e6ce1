/** The ways in which a server with a console runs. */
import { connect } from '@goethe/client'
import { EventLog, type EventLogApi } from '@goethe/core'
import { serve } from '@goethe/server'
import { openPostgresLog } from 'goethe/postgres'
import { MemoryLevel } from 'memory-level'
import { freePort } from '../../packages/core/tests-support/free-ports'
import { tempFolder } from '../../packages/core/tests-support/temp-folder'
import { PostgresServer, hasPostgres } from '../../packages/postgres/tests-support/postgres-server'
import { LocalCluster } from '../cluster/local-cluster'
import { startServerProcess } from '../server/server-process'
import { hasNginx, siteOf, startNginx } from './nginx-process'

export interface Deployment {
  /** The address of the console. */
  readonly url: string
  readonly log: EventLogApi
  /** Waits until the console's server can read all that `log` has written. */
  readonly catchUp?: () => Promise<unknown>
  /** Missing if only the server's timer applies the retention. */
  readonly enforceRetention?: () => Promise<unknown>
}

/** `atEnd` gets what must be stopped, in the order of the starts. */
type Start = (atEnd: <Part extends AsyncDisposable>(part: Part) => Part) => Promise<Deployment>

const behindNginx: Start = async (atEnd) => {
  const log = atEnd(await EventLog.open(new MemoryLevel()))
  const server = atEnd(await serve(log, { http: { port: 0 }, grpc: { port: await freePort() } }))
  const site = await siteOf(
    '5-operate/console.md',
    `http://127.0.0.1:${server.addresses.http.port}`,
  )
  const nginx = atEnd(await startNginx(atEnd(await tempFolder()).path, site))
  return {
    url: `http://${nginx.address}/goethe/`,
    log,
    enforceRetention: () => log.enforceRetention(),
  }
}

const onPostgres: Start = async (atEnd) => {
  const database = atEnd(await PostgresServer.start())
  const postgres = `postgres://postgres@127.0.0.1:${database.port}/postgres`
  const server = atEnd(await startServerProcess({ postgres }))
  const log = atEnd((await openPostgresLog(postgres)) as unknown as EventLog)
  return {
    url: `${server.url}/`,
    log,
    catchUp: () => fetch(`${server.url}/v1/status`).then((response) => response.text()),
    enforceRetention: () => log.enforceRetention(),
  }
}

const onFollower: Start = async (atEnd) => {
  const cluster = atEnd(await LocalCluster.start({ namedLeader: 'goethe-0' }))
  const follower = cluster.get('goethe-1')
  const confirmed = `${follower.url}/v1/events?limit=0&consistency=linearizable`
  return {
    url: `${follower.url}/`,
    log: atEnd(connect(cluster.get('goethe-0').address)),
    catchUp: () => fetch(confirmed).then((response) => response.text()),
  }
}

export const deployments: readonly (readonly [name: string, start: Start])[] = [
  ...(hasNginx ? [['behind nginx', behindNginx] as const] : []),
  ...(hasPostgres ? [['on PostgreSQL', onPostgres] as const] : []),
  ['on a follower of a cluster', onFollower],
]
