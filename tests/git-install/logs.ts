// One log of each kind, for the copies of wrapped.ts.
import { connect, openLog, readConfig, startServer } from 'goethe'
import { connect as connectWeb } from 'goethe/web'

const flags = { data: './served', 'grpc.port': 0, 'http.port': 0, 'log.level': 'silent' }
const server = await startServer(readConfig({ flags }))

export const logs = {
  embedded: await openLog('./embedded'),
  shared: await openLog('./shared', { shared: true }),
  client: connect(`goethe://127.0.0.1:${server.addresses.grpc.port}`),
  web: connectWeb(`http://127.0.0.1:${server.addresses.http.port}`),
}

let names = 0

export function newName(): string {
  return `orders-${++names}`
}

export async function closeLogs(): Promise<void> {
  for (const log of Object.values(logs)) await log.close()
  await server.stop()
}
