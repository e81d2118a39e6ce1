import { fileURLToPath } from 'node:url'
import type { Contestant } from '../../src/scenario'
import { emptyPath } from '../empty-path'
import { grpcCalls, h2load } from '../h2load'
import { freePort, type ServerProcess, startNode } from '../server-process'

/** The path relative to bench/dist. */
const script = fileURLToPath(new URL('empty-service.js', import.meta.url))

export async function startEmptyService(): Promise<{ server: ServerProcess; port: number }> {
  const port = await freePort()
  return { server: await startNode(script, [String(port)], port), port }
}

/** A grpc-js call that does nothing, which is the upper limit for every unary call. */
export const emptyCall: Contestant = {
  name: 'empty call',
  async run(run) {
    const { server, port } = await startEmptyService()
    const { rate } = await h2load(grpcCalls(port, emptyPath, Buffer.alloc(0)), run)
    await server.stop()
    return { rate }
  },
}
