import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { chmod, mkdir, stat } from 'node:fs/promises'
import { createServer } from 'node:net'
import { dirname, join } from 'node:path'
import { connectLocal } from '@goethe/client/local'
import { describe, expect, it } from 'vitest'
import { SharedDirectory } from '../tests-support/shared-directory.js'
import { openConsolePort } from './console-port.js'
import { SocketPaths, newSocketName, socketNames } from './socket-files.js'
import { newToken, writeProof } from './write-proofs.js'

const isWindows = process.platform === 'win32'

it('the owner serves a caller only after it has written to the directory', async () => {
  await using directory = await SharedDirectory.create()
  await directory.open()
  const paths = new SocketPaths(directory.path)
  const locate = async (): Promise<string> => paths.pathOf(socketNames(directory.path)[0]!)
  const token = newToken()
  await using client = connectLocal({ name: 'The owner', locate }, token)
  for (const call of [() => client.topics(), () => client.append('orders', 'Faust')]) {
    await expect(call()).rejects.toMatchObject({ code: 'GOETHE_UNAUTHENTICATED' })
  }
  writeProof(directory.path, token)
  expect(await client.append('orders', 'Faust')).toMatchObject({ firstSequence: 1 })
  paths.close()
})

describe.runIf(!isWindows)('the socket', () => {
  it.each([
    ['700', '600'],
    ['755', '600'],
    ['775', '660'],
    ['777', '666'],
  ])('of a directory with mode %s has mode %s', async (ofDirectory, ofSocket) => {
    await using directory = await SharedDirectory.create()
    await mkdir(directory.path)
    await chmod(directory.path, ofDirectory)
    await directory.open()
    const { mode } = await stat(join(directory.path, socketNames(directory.path)[0]!))
    expect((mode & 0o777).toString(8)).toBe(ofSocket)
    // The same users can take over.
    expect((await stat(join(directory.path, 'LOCK'))).mode & 0o222).toBe(mode & 0o222)
  })

  it('stays in a long directory without /proc, through a link in a private folder', async () => {
    await using directory = await SharedDirectory.create('long-'.repeat(40))
    await mkdir(directory.path)
    const paths = new SocketPaths(directory.path)
    const name = newSocketName()
    const path = paths.pathOf(name)
    const server = createServer().listen(path)
    await once(server, 'listening')
    expect(socketNames(directory.path)).toEqual([name])
    expect((await stat(dirname(dirname(path)))).mode & 0o777).toBe(0o700)
    await once(server.close(), 'close')
    paths.close()
    expect([existsSync(dirname(dirname(path))), existsSync(directory.path)]).toEqual([false, true])
  })
})

it('the console needs its link, and outlasts the owner', async () => {
  await using directory = await SharedDirectory.create()
  const log = await directory.open()
  await log.append('orders', 'Faust')
  await using port = await openConsolePort(directory.path)
  const get = (path: string | URL, headers = {}): Promise<Response> =>
    fetch(new URL(path, port.link), { headers, redirect: 'manual' })
  for (const path of ['/', '/v1/topics', '/?key=wrong']) expect((await get(path)).status).toBe(403)

  const [cookie] = (await get(port.singleUseLink)).headers.get('set-cookie')!.split(';')
  expect((await get(port.singleUseLink)).status).toBe(403)
  expect((await get(port.link)).status).toBe(303)
  expect((await get('/', { cookie })).headers.get('content-type')).toMatch(/^text\/html/)
  expect((await get('/v1/topics', { cookie, origin: 'http://127.0.0.1:1' })).status).toBe(403)
  const posted = await fetch(new URL('/v1/topics/orders/events', port.link), {
    method: 'POST',
    headers: { cookie: cookie!, origin: port.link.origin },
    body: 'Egmont',
  })
  expect(posted.status).toBe(200)

  await log.close()
  await expect
    .poll(async () => (await get('/v1/topics/orders/events', { cookie })).text())
    .toMatch(/Faust.*Egmont/s)
})
