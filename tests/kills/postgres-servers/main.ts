/** Kills and restarts three servers on PostgreSQL under load, crashes the database, and checks that the log is whole. */
import assert from 'node:assert/strict'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import type { EventLogApi } from '@goethe/core'
import {
  PostgresServer,
  hasPostgres,
} from '../../../packages/postgres/tests-support/postgres-server.js'
import { grpcProxy, httpProxy } from '../../../packages/server/tests-support/alternating-proxy.js'
import { countOf } from '../options.js'
import { Load } from './load.js'
import { Servers } from './servers.js'

const { values } = parseArgs({
  options: { rounds: { type: 'string', default: '60' }, clients: { type: 'string', default: '.' } },
})
assert.ok(hasPostgres, "Install Debian's package postgresql, or set GOETHE_TEST_POSTGRES_BIN")
console.log(await killAndCheck(countOf('rounds', values.rounds), values.clients))

async function killAndCheck(rounds: number, checkout: string): Promise<string> {
  // The database rarely writes a commit that nobody waits for, so that a crash takes as much as it may.
  await using database = await PostgresServer.start(['fsync=on', 'wal_writer_delay=10s'])
  await using servers = new Servers(database)
  await servers.start(3)
  await using grpc = await grpcProxy(servers.all.map((server) => server.grpc.port))
  await using http = await httpProxy(servers.all.map((server) => server.http.port))
  await using load = new Load([
    await connect(checkout, 'index', servers.all.map(({ address }) => address).join()),
    await connect(checkout, 'index', grpc.address),
    await connect(checkout, 'web', http.address),
  ])
  await load.progress()
  for (let round = 0; round < rounds; round++) {
    if (round % 3 === 0) await servers.kill((round / 3) % 3, () => load.progress())
    else if (round % 3 === 1) await servers.restartAll()
    else await servers.crashDatabase()
    await load.progress()
    servers.assertHealthy()
    if (round % 10 === 9) console.error(`${round + 1} of ${rounds} rounds`)
  }
  const count = await load.finishAndCheck()
  servers.assertHealthy()
  const { kills, restarts, crashes } = servers.counts
  return (
    `${rounds} rounds (kills: ${kills}, rolling restarts: ${restarts}, crashes of the database: ${crashes}): ` +
    `${count} events were each appended, read and handled once and in order. No call failed, and no server ended by itself.`
  )
}

/** Uses the built client of a checkout, which may be that of a release. */
async function connect(checkout: string, entry: string, address: string): Promise<EventLogApi> {
  const url = pathToFileURL(resolve(checkout, `packages/client/dist/${entry}.js`))
  const client = (await import(url.href)) as {
    connect(address: string, options: object): EventLogApi
  }
  return client.connect(address, { deadlineMs: 300_000 })
}
