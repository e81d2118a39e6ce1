import { once } from 'node:events'
import {
  type ServerHttp2Stream,
  connect,
  constants,
  createSecureServer,
  createServer,
} from 'node:http2'
import net from 'node:net'
import { join } from 'node:path'
import { credentials } from '@grpc/grpc-js'
import { expect, it } from 'vitest'
import { TestAuthority } from '../../../server/tests-support/certificates.js'
import { tempFolder } from '../../../server/tests-support/temp-folder.js'
import { type CheckedConnectOptions, checkConnectOptions } from '../options.js'
import { grpcClient } from './channel.js'
import { readingAhead } from './read-ahead.js'

const mebibyte = 1024 * 1024
const message = Buffer.alloc(2 * mebibyte, 'Faust')
const same = (bytes: Buffer): Buffer => bytes

// A socket in a folder has small buffers, as TCP has on a slow link.
it.runIf(process.platform !== 'win32').each(['plain text', 'TLS'])(
  'large messages pass in both directions at once in %s',
  async (kind) => {
    await using folder = await tempFolder()
    const authority = await TestAuthority.create(folder.path)
    const { cert, key } = await authority.sign('server')
    const settings = { initialWindowSize: mebibyte }
    const isPlain = kind === 'plain text'
    const server = isPlain
      ? createServer({ settings })
      : createSecureServer({ settings, cert, key })
    server.on('session', (session) => session.setLocalWindowSize(mebibyte))
    server.on('stream', (stream: ServerHttp2Stream) => {
      stream.respond({ 'content-type': 'application/grpc' }, { waitForTrailers: true })
      stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }))
      stream.on('error', () => undefined).pipe(stream)
    })
    const path = join(folder.path, 'socket')
    await once(server.listen(path), 'listening')
    const tls = isPlain ? undefined : { ca: authority.cert, serverName: 'localhost' }
    const options = { ...checkConnectOptions(), tls, local: {} } as CheckedConnectOptions
    const client = grpcClient(path, options)
    const echo = (): Promise<boolean> =>
      new Promise((resolve, reject) => {
        client.makeUnaryRequest('/test/Echo', same, same, message, (error, answer) => {
          if (error === null) resolve(message.equals(answer!))
          else reject(error)
        })
      })
    try {
      expect(await Promise.all(Array.from({ length: 12 }, echo))).not.toContain(false)
    } finally {
      client.close()
      server.close()
    }
  },
)

// An assertion of Node.js would fail this file as an uncaught exception.
it.each([0, 1, 2, 3, 4])(
  'a stream can be reset %i ticks after the peer has hung up',
  async (ticks) => {
    const peer = net.createServer({ allowHalfOpen: true }).listen(0, '127.0.0.1')
    await once(peer, 'listening')
    const plain = net.connect((peer.address() as net.AddressInfo).port, '127.0.0.1')
    const [[accepted]] = await Promise.all([once(peer, 'connection'), once(plain, 'connect')])
    const secured = readingAhead(credentials.createInsecure(), mebibyte)
    const { socket } = await secured._createSecureConnector({ path: '' }, {}).connect(plain)
    const session = connect('http://localhost', { createConnection: () => socket })
    const stream = session.on('error', () => undefined).request({ ':method': 'POST' })
    await new Promise((resolve) => stream.on('error', () => undefined).write('Faust', resolve))
    const reset = (left: number): void =>
      left === 0 ? stream.close(constants.NGHTTP2_CANCEL) : process.nextTick(reset, left - 1)
    plain.once('end', () => reset(ticks))
    ;(accepted as net.Socket)
      .on('error', () => undefined)
      .resume()
      .end()
    await new Promise((resolve) => session.once('close', resolve))
    peer.close()
    expect(plain.destroyed).toBe(true)
  },
)
