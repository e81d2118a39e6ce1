/** The kinds of log whose topics expire. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { connect } from '@goethe/client'
import type { EventLogApi } from '@goethe/core'
import { openPostgresLog } from '@goethe/postgres'
import { readConfig, startServer } from '@goethe/server'
import { openLog } from '@goethe/store'
import {
  PostgresServer,
  hasPostgres,
} from '../../../packages/postgres/tests-support/postgres-server.js'

export const ways = ['directory', 'server', 'postgres'] as const
export type Way = (typeof ways)[number]

export interface Target {
  readonly way: Way
  /** The path of a directory, or the address of a server or a database. */
  readonly address: string
}

/** Only a hang takes this long. */
const deadlineMs = 120_000

/** Starts the server or the database, which no round kills. */
export async function provide(way: Way, folder: string): Promise<Target & AsyncDisposable> {
  const data = join(folder, 'log')
  if (way === 'directory') return { way, address: data, async [Symbol.asyncDispose]() {} }
  if (way === 'server') {
    const flags = { data, 'grpc.port': 0, 'http.port': 0, 'log.level': 'silent' }
    const server = await startServer(readConfig({ flags }))
    const address = `goethe://127.0.0.1:${server.addresses.grpc!.port}`
    return { way, address, [Symbol.asyncDispose]: () => server.stop() }
  }
  assert.ok(hasPostgres, "Install Debian's package postgresql, or set GOETHE_TEST_POSTGRES_BIN")
  const server = await PostgresServer.start()
  return {
    way,
    address: server.address,
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  }
}

export async function open({ way, address }: Target): Promise<EventLogApi> {
  if (way === 'directory') return openLog(address)
  if (way === 'postgres') return openPostgresLog(address, { deadlineMs })
  return connect(address, { deadlineMs, connectTimeoutMs: deadlineMs })
}
