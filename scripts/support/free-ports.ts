import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'

/** Finds three free ports. Holds all of them at the same time, so that they differ. */
export async function freePorts() {
  const servers = [createServer(), createServer(), createServer()]
  for (const server of servers) await once(server.listen(0, '127.0.0.1'), 'listening')
  const ports = servers.map((server) => (server.address() as AddressInfo).port)
  for (const server of servers) await once(server.close(), 'close')
  return ports as [number, number, number]
}
