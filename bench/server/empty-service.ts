/** A gRPC server in its own process with methods that do no work. Its argument is the port. */
import type { Duplex } from 'node:stream'
import { echoPath, emptyPath } from './empty-path'
import { grpc } from './plain-grpc'

const { Server, ServerCredentials } = grpc()
const bytes = (value: Buffer) => value
const call = {
  path: emptyPath,
  requestStream: false,
  responseStream: false,
  requestSerialize: bytes,
  requestDeserialize: bytes,
  responseSerialize: bytes,
  responseDeserialize: bytes,
}
const nothing = Buffer.alloc(0)
const server = new Server()
server.addService(
  { call, echo: { ...call, path: echoPath, requestStream: true, responseStream: true } },
  {
    call: (_: unknown, answer: (error: null, response: Buffer) => void) => answer(null, nothing),
    echo: (stream: Duplex) =>
      stream.on('data', (message) => stream.write(message)).on('end', () => stream.end()),
  },
)
server.bindAsync(`127.0.0.1:${process.argv[2]}`, ServerCredentials.createInsecure(), (error) => {
  if (error !== null) throw error
})
process.once('SIGTERM', () => server.tryShutdown(() => process.exit()))
