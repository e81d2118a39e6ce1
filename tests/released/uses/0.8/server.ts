import { type IncomingMessage, createServer } from 'node:http'
import type { StreamCleaner } from '@goethe/durable-streams'
import { eventLogMethods } from '@goethe/protocol'
import { envelopeWarning } from '@goethe/protocol/text'
import { type Authorize, type Caller, type Handler, type HandlerOptions, type HandlerSettings, type LogServer, type ServableLog, type ServeSettings, createHandler, hashToken, readConfig, serve } from '@goethe/server'

const reader: Caller = { name: 'reader', grants: [{ topics: 'orders', rights: ['read'] }] }

export async function mount(log: ServableLog): Promise<void> {
  const authorize: Authorize<IncomingMessage> = async ({ headers }) => headers.cookie === undefined ? false : reader
  const settings: HandlerSettings = { limits: { messageBytesMax: '8MiB' }, keepalive: { idleMs: 60_000 }, shutdown: { deadlineMs: 1000 }, log: { level: 'warn' } }
  const options: HandlerOptions = { authorize, basePath: '/goethe', ...settings }
  await using handler: Handler = await createHandler(log, options)
  createServer(handler)
  createServer((request, response) => handler(request, response, () => response.end()))
  await handler.close()
}

export function mountInFramework(log: ServableLog): Promise<Handler<{ raw: IncomingMessage; isAdmin: boolean }>> {
  return createHandler(log, { authorize: ({ isAdmin }) => isAdmin })
}

export async function start(log: ServableLog, token: string): Promise<number[]> {
  const settings: ServeSettings = {
    grpc: { port: 0 },
    http: { port: 0 },
    insecure: false,
    tls: { cert: 'server.crt', key: 'server.key' },
    auth: { tokens: [{ sha256: hashToken(token), ...reader }], jwt: { issuer: 'shop' }, certificates: [{ grants: reader.grants }] },
    limits: { connectionsMax: 100 },
    keepalive: { idleMs: '1m' },
    shutdown: { deadlineMs: 1000 },
    log: { level: 'warn' },
    legacy: false,
  }
  console.log(readConfig({ settings }))
  await using server: LogServer = await serve(log, settings)
  await server.stop({ deadlineMs: 1000 })
  return [server.addresses.grpc.port, server.addresses.http.port]
}

export const readPath: string = eventLogMethods.readEvents.path

export function checkPayload(payload: Uint8Array): string | undefined {
  return envelopeWarning(payload, 'Send it as an event')
}

export async function clean(cleaner: StreamCleaner): Promise<void> {
  if (await cleaner.findsStreams()) cleaner.start()
}
