/** Stands between a log and MinIO. It counts the requests, and can refuse them. */
import { once } from 'node:events'
import { createServer, request } from 'node:http'
import type { AddressInfo } from 'node:net'

export interface Proxy extends Disposable {
  readonly endpoint: string
  /** By GET, LIST, PUT and DELETE. */
  readonly counts: Map<string, number>
  isDown: boolean
}

export async function startProxy(port: number): Promise<Proxy> {
  const server = createServer((incoming, response) => {
    const { method = '', url: path = '', headers } = incoming
    const kind = path.includes('list-type') ? 'LIST' : method
    proxy.counts.set(kind, (proxy.counts.get(kind) ?? 0) + 1)
    if (proxy.isDown) return void incoming.socket.destroy()
    const sent = request({ host: '127.0.0.1', port, method, path, headers }, (answer) => {
      answer.pipe(response.writeHead(answer.statusCode!, answer.headers))
    })
    incoming.pipe(sent.on('error', () => response.destroy()))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const proxy: Proxy = {
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    counts: new Map(),
    isDown: false,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  }
  return proxy
}
