/** Stands between the clients and PostgreSQL, and counts their work, whichever pools they use. It knows no TLS. */
import { once } from 'node:events'
import { type AddressInfo, type Socket, connect, createServer } from 'node:net'

export interface Traffic {
  statements: number
  /** The statements to which the server has not yet sent its whole answer. */
  unanswered: number
  /** All connections so far, also those that have ended. */
  connections: number
}

export interface CountingProxy {
  url: string
  traffic: Readonly<Traffic>
}

/** Types of messages. A client ends each statement with one of the first two. */
const [query, sync, readyForQuery] = ['Q', 'S', 'Z']
const headerBytes = 5

/** The proxy ends with this process. */
export async function startCountingProxy(serverUrl: string): Promise<CountingProxy> {
  const url = new URL(serverUrl)
  const target = { host: url.hostname, port: Number(url.port), noDelay: true }
  const traffic: Traffic = { statements: 0, unanswered: 0, connections: 0 }
  const proxy = createServer({ noDelay: true }, (client) =>
    forward(client, connect(target), traffic),
  )
  await once(proxy.listen(0, url.hostname), 'listening')
  url.port = String((proxy.address() as AddressInfo).port)
  return { url: url.href, traffic }
}

function forward(client: Socket, server: Socket, traffic: Traffic): void {
  let unanswered = 0
  function addUnanswered(count: number): void {
    unanswered += count
    traffic.unanswered += count
  }
  traffic.connections++
  // The first message of a client lacks the byte with the type.
  onMessages(client, Buffer.alloc(1), (type) => {
    if (type !== query && type !== sync) return
    traffic.statements++
    addUnanswered(1)
  })
  onMessages(server, Buffer.alloc(0), (type) => {
    if (type === readyForQuery && unanswered > 0) addUnanswered(-1)
  })
  client.on('close', () => addUnanswered(-unanswered))
  client.on('error', () => server.destroy())
  server.on('error', () => client.destroy())
  client.pipe(server).pipe(client)
}

/** A message begins with a byte for its type, and four for the length of all that follows the type. */
function onMessages(socket: Socket, prefix: Buffer, listener: (type: string) => void): void {
  let rest = prefix
  socket.on('data', (bytes: Buffer) => {
    rest = Buffer.concat([rest, bytes])
    while (rest.length >= headerBytes && rest.length > rest.readUInt32BE(1)) {
      listener(rest.toString('latin1', 0, 1))
      rest = rest.subarray(1 + rest.readUInt32BE(1))
    }
  })
}
