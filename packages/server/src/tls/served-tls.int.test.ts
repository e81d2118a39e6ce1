import { EventEmitter, once } from 'node:events'
import { copyFile, mkdir, rename, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type TLSSocket, connect } from 'node:tls'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { TestAuthority, type TestCertificate } from '../../tests-support/certificates.js'
import { type TempFolder, tempFolder } from '../../tests-support/temp-folder.js'
import { type TestServer, startTestServer } from '../../tests-support/test-server.js'
import { createLogger } from '../observe/log-writer.js'

let folder: TempFolder
let authority: TestAuthority
let otherAuthority: TestAuthority
let first: TestCertificate
let second: TestCertificate
let files: { tlsCert: string; tlsKey: string; tlsClientCa: string }
let clock: ManualClock
let log: EventEmitter

beforeAll(async () => {
  folder = await tempFolder()
  authority = await TestAuthority.create(folder.path)
  otherAuthority = await TestAuthority.create(folder.path, 'other')
  first = await authority.sign('first')
  second = await authority.sign('second')
})
afterAll(() => folder[Symbol.asyncDispose]())

beforeEach(async () => {
  const at = (name: string) => join(folder.path, name)
  files = { tlsCert: at('served.pem'), tlsKey: at('served.key'), tlsClientCa: at('served-ca.pem') }
  await serve(first, authority)
  clock = manualClock(new Date())
  log = new EventEmitter()
})

/** Copies a certificate to the files that the server reads. */
async function serve({ certFile, keyFile }: TestCertificate, ca: TestAuthority): Promise<void> {
  await copyFile(certFile, files.tlsCert)
  await copyFile(keyFile, files.tlsKey)
  await copyFile(ca.certFile, files.tlsClientCa)
}

function start(flags: Record<string, unknown> = files): Promise<TestServer> {
  const write = (line: string): void => {
    const { level, msg } = JSON.parse(line) as { level: string; msg: string }
    log.emit(msg)
    if (level === 'warn' && msg.includes('(tls.cert)')) log.emit('warning', msg)
  }
  const logger = createLogger({ level: 'info', format: 'json' }, { write })
  return startTestServer({ flags, clock, logger })
}

/** Lets the server check its files, and resolves when it has logged this message. */
async function look(message: string): Promise<void> {
  const said = once(log, message)
  clock.advance(10_000)
  await said
}

const preface = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'
const renewed = 'New connections use the new certificate'
const broken = 'The new certificate is invalid; the server keeps the old one'

/** Connects to a port and leaves the connection open. */
async function open(
  port: number,
  client?: TestCertificate,
): Promise<{ socket: TLSSocket; name: string }> {
  const socket = connect({
    host: '127.0.0.1',
    port,
    ca: [authority.cert, otherAuthority.cert],
    // Offers both protocols, so that each port can choose its own.
    ALPNProtocols: ['h2', 'http/1.1'],
    ...(client !== undefined && { cert: client.cert, key: client.key }),
  })
  await once(socket, 'secureConnect')
  return { socket, name: String(socket.getPeerCertificate().subject.CN) }
}

/** Returns the names in the certificates of both ports. */
async function namesOf({ server }: TestServer): Promise<string[]> {
  const names: string[] = []
  for (const { port } of [server.addresses.http, server.addresses.grpc]) {
    const { socket, name } = await open(port)
    socket.destroy()
    names.push(name)
  }
  return names
}

describe('the certificate of a running server', () => {
  test('is read again from its files for new connections, on both ports', async () => {
    await using server = await start()
    const { http, grpc } = server.server.addresses
    const [old, oldGrpc] = [await open(http.port), await open(grpc.port)]
    // The server would close a silent connection after a while.
    oldGrpc.socket.write(preface)
    await once(oldGrpc.socket, 'data')
    expect(await namesOf(server)).toEqual(['first', 'first'])
    await serve(second, authority)
    await look(renewed)
    expect(await namesOf(server)).toEqual(['second', 'second'])
    expect([old.socket.closed, oldGrpc.socket.closed]).toEqual([false, false])
    old.socket.destroy()
    oldGrpc.socket.destroy()
  })

  test('stays while the new files are broken, do not match or are missing, and changes when they are valid', async () => {
    await using server = await start()
    await writeFile(files.tlsCert, 'not a certificate')
    await look(broken)
    expect(await namesOf(server)).toEqual(['first', 'first'])
    await copyFile(second.certFile, files.tlsCert)
    // The key still belongs to the first certificate.
    await look(broken)
    expect(await namesOf(server)).toEqual(['first', 'first'])
    await rename(files.tlsKey, `${files.tlsKey}.gone`)
    await look(broken)
    expect(await namesOf(server)).toEqual(['first', 'first'])
    await copyFile(second.keyFile, files.tlsKey)
    await look(renewed)
    expect(await namesOf(server)).toEqual(['second', 'second'])
  })

  test.skipIf(process.platform === 'win32')(
    'changes when the link to its folder is replaced, as Kubernetes does',
    async () => {
      const at = (name: string) => join(folder.path, name)
      for (const [name, certificate] of [
        ['one', first],
        ['two', second],
      ] as const) {
        await mkdir(at(name))
        await copyFile(certificate.certFile, join(at(name), 'tls.crt'))
        await copyFile(certificate.keyFile, join(at(name), 'tls.key'))
      }
      await symlink('one', at('data'))
      const flags = { tlsCert: join(at('data'), 'tls.crt'), tlsKey: join(at('data'), 'tls.key') }
      await using server = await start(flags)
      expect(await namesOf(server)).toEqual(['first', 'first'])
      await symlink('two', at('data-next'))
      await rename(at('data-next'), at('data'))
      await look(renewed)
      expect(await namesOf(server)).toEqual(['second', 'second'])
    },
  )

  test('a removed client authority is no longer trusted, on both ports', async () => {
    const flags = { ...files, tlsRequireClientCert: true }
    await using server = await start(flags)
    const client = await authority.sign('client')
    const { http, grpc } = server.server.addresses
    for (const { port } of [http, grpc]) expect(await isWelcome(port, client)).toBe(true)
    await serve(first, otherAuthority)
    await look(renewed)
    for (const { port } of [http, grpc]) expect(await isWelcome(port, client)).toBe(false)
  })

  test('causes one warning if it has expired, and the server continues', async () => {
    await using server = await start()
    clock.advance(2 * 3_600_000)
    const said = new Promise<string>((resolve) => {
      log.once('warning', resolve)
    })
    expect(await said).toMatch(/'CN=first' \(tls.cert\) expired on .*: replace the file/)
    expect(await namesOf(server)).toEqual(['first', 'first'])
  })

  test('is not used with a client authority whose file has no certificate', async () => {
    await copyFile(second.keyFile, files.tlsClientCa)
    await expect(start()).rejects.toThrow(/tls.clientCa names .*, which contains no certificate/)
  })

  test('prevents the start if it does not match its key', async () => {
    await copyFile(second.keyFile, files.tlsKey)
    await expect(start()).rejects.toThrow(
      'tls.cert, tls.key and tls.clientCa are not a valid certificate, key and CA',
    )
  })
})

/**
 * With TLS 1.3, the server refuses a client only after the client is connected. So this waits for
 * data or for the end of the connection.
 */
async function isWelcome(port: number, client: TestCertificate): Promise<boolean> {
  const { socket } = await open(port, client)
  socket.write(socket.alpnProtocol === 'h2' ? preface : 'GET /livez\r\n\r\n')
  return new Promise((resolve) => {
    socket.once('data', () => {
      resolve(true)
    })
    socket.once('error', () => {
      resolve(false)
    })
    socket.once('close', () => {
      resolve(false)
    })
  }).finally(() => socket.destroy()) as Promise<boolean>
}
