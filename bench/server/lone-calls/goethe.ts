import type * as ClientPackage from '@goethe/client'
import { resolve } from 'node:path'
import type { Readable } from 'node:stream'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { peerModule } from '../../src/stores/peer-module'
import { grpc } from '../plain-grpc'
import { freePort, startNode } from '../server-process'
import type { Caller, CallerKind } from './caller'

/** This checkout, relative to bench/dist. */
const ownCheckout = fileURLToPath(new URL('../..', import.meta.url))

interface Variant {
  isEarlier?: boolean
  /** Reads with a client that is generated from the proto files, as in other languages. */
  hasStubs?: boolean
}

/** `goethe serve` and the client of the same checkout. */
export function goetheCaller(name: string, variant: Variant = {}): CallerKind {
  const { isEarlier = false } = variant
  return {
    name,
    isEarlier,
    start: ({ directory, earlier }) =>
      start(isEarlier ? earlier! : ownCheckout, directory, variant),
  }
}

async function start(checkout: string, directory: string, { hasStubs }: Variant): Promise<Caller> {
  const clientUrl = pathToFileURL(resolve(checkout, 'packages/client/dist/index.js'))
  const { connect } = (await import(clientUrl.href)) as typeof ClientPackage
  const [port, httpPort] = [await freePort(), await freePort()]
  const ports = ['--grpc-port', String(port), '--http-port', String(httpPort)]
  const args = ['serve', '--data', directory, '--durability', 'fsync', ...ports]
  const server = await startNode(resolve(checkout, 'packages/cli/dist/main.js'), args, port)
  const log = connect(`goethe://127.0.0.1:${port}`)
  const stub = hasStubs === true ? stubOf(checkout, port) : undefined
  const ids: bigint[] = []
  let cursor: ReturnType<typeof log.cursor> | undefined
  return {
    processId: server.id,
    async append(parts) {
      for (const { firstId, lastId } of await log.appendAll(parts)) {
        for (let id = firstId; id <= lastId; id++) ids.push(id)
      }
    },
    seek: async (topic, event) => (await log.seek(topic, ids[event]!))!.payload,
    async read(topics, from, limit) {
      const reader =
        stub?.ReadEvents({
          topics: { topic: topics[0] },
          from: { id: String(ids[from]) },
          limit,
        }) ?? log.read(topics.length === 1 ? topics[0]! : topics, { from: ids[from]!, limit })
      const events: { payload: Uint8Array }[] = await reader.toArray()
      return events.map(({ payload }) => payload)
    },
    commit(topic, event) {
      cursor ??= log.cursor(topic, 'bench')
      return cursor.commit({ id: ids[event]!, sequence: event + 1 })
    },
    committed: async (topic) => (await log.cursor(topic, 'bench').position())!.sequence - 1,
    async close() {
      stub?.close()
      await log.close()
      await server.stop()
    },
  }
}

interface Stub {
  ReadEvents(request: object): Readable
  close(): void
}

interface Stubs {
  goethe: { v1: { EventLog: new (address: string, credentials: unknown, options: object) => Stub } }
}

function stubOf(checkout: string, port: number): Stub {
  // The loader is a dependency of grpc-js.
  const loader = peerModule<{ loadSync(file: string, options: object): object }>(
    '@grpc/proto-loader',
  )
  const includeDirs = [resolve(checkout, 'packages/protocol/proto')]
  const definition = loader.loadSync('goethe/v1/event_log.proto', { includeDirs })
  const { EventLog } = (grpc().loadPackageDefinition(definition) as Stubs).goethe.v1
  return new EventLog(`127.0.0.1:${port}`, grpc().credentials.createInsecure(), {
    'grpc.enable_http_proxy': 0,
  })
}
