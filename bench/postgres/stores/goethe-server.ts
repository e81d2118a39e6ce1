/** The log through one `goethe serve --postgres`, with a gRPC client and a connection for each store. */
import { goetheCommand } from '../../server/contestants/goethe'
import { freePort, startNode } from '../../server/server-process'
import { addressOf } from '../database'
import { servedByTag, storeOn } from './goethe'
import type { StockedKind } from './order-store'

/** Runs a server on the database of `kind` during the work, which gets the same kind of store through that server. */
export async function throughServer<Result>(
  kind: StockedKind,
  work: (served: StockedKind) => Promise<Result>,
): Promise<Result> {
  const { connect } = await import('@goethe/client')
  const port = await freePort()
  const ports = ['--grpc-port', String(port), '--http-port', '0']
  const server = await startNode(
    goetheCommand,
    ['serve', '--postgres', addressOf(kind.database), ...ports],
    port,
  )
  try {
    return await work({
      ...kind,
      open: () => storeOn(connect(`goethe://127.0.0.1:${port}`), kind === servedByTag),
    })
  } finally {
    await server.stop()
  }
}
