/** The gRPC services on a real store and a real socket, for tests. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { EventLog, EventLogOptions } from '@goethe/core'
import { startGrpc } from '../src/grpc/grpc-server.js'
import { openLog as openStore } from '@goethe/store'
import type { ServerContext } from '../src/server-context.js'
import { type TestContextOptions, testContext } from './test-context.js'

export interface GrpcTestServer extends AsyncDisposable {
  readonly log: EventLog
  /** `host:port` */
  readonly address: string
  readonly context: ServerContext
  /** Stops the server. The log stays open until the test server is disposed of. */
  stop(deadlineMs?: number): Promise<void>
}

/** Starts a server on which every caller has all rights. */
export async function startGrpcTestServer(
  options: TestContextOptions = {},
  logOptions: EventLogOptions = {},
): Promise<GrpcTestServer> {
  const folder = await mkdtemp(join(tmpdir(), 'goethe-grpc-'))
  const log = await openStore(folder, { durability: 'os', ...logOptions })
  const stopping = new AbortController()
  const context = testContext(log, stopping.signal, options)
  const listener = await startGrpc(context)
  const stop = async (deadlineMs = 10_000): Promise<void> => {
    stopping.abort()
    await listener.stop(deadlineMs)
  }
  return {
    log,
    context,
    address: `127.0.0.1:${listener.address.port}`,
    stop,
    async [Symbol.asyncDispose]() {
      await stop(0)
      await log.close()
      await rm(folder, { recursive: true, force: true })
    },
  }
}
