import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { hashToken, newToken } from '@goethe/server'
import { beforeEach, expect, onTestFinished, test } from 'vitest'
import { resultOf, startCli } from '../../tests-support/goethe-process.js'
import { runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

const anyPorts = ['--grpc-port', '0', '--http-port', '0']
let data: string

beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  data = join(folder, 'log')
  return remove
})

test('a server starts, serves other processes, and stops', async () => {
  const server = startCli(['serve', '--data', data, ...anyPorts])
  const environment = { GOETHE_SERVER: await addressOf(server) }

  const appended = await resultOf(startCli(['append', 'orders', 'Faust'], environment))
  expect(JSON.parse(appended.stdout)).toMatchObject({ topic: 'orders', durability: 'fsync' })

  const reading = startCli(['read', 'orders', '--follow', '--payloads'], environment)
  await once(reading.stdout, 'data')
  reading.kill('SIGINT')
  expect(await resultOf(reading)).toMatchObject({ code: 130, stderr: '' })

  const doctor = await resultOf(startCli(['doctor', '--text'], environment))
  expect(doctor).toMatchObject({ code: 0, stderr: '' })

  const other = await resultOf(startCli(['serve', '--data', data, ...anyPorts]))
  expect(other.code).toBe(1)
  expect(other.stderr).toContain('is already open')
  if (existsSync('/proc/locks')) expect(other.stderr).toContain(`(process ${server.pid}, `)

  server.kill('SIGTERM')
  expect(await resultOf(server)).toMatchObject({ code: 0, stderr: '' })
})

test('on SIGHUP, a server applies the tokens in its changed configuration', async () => {
  const { folder, remove } = await temporaryFolder()
  const config = join(folder, 'goethe.yaml')
  const [one, other] = [newToken(), newToken()]
  const known = (token: string): Promise<void> => {
    const grants = [{ topics: '*', rights: ['read'] }]
    const tokens = [{ name: 'me', sha256: hashToken(token), grants }]
    return writeFile(config, JSON.stringify({ auth: { tokens } }))
  }
  await known(one)
  const server = startCli(['serve', '--data', data, '--config', config, ...anyPorts])
  onTestFinished(() => {
    server.kill('SIGKILL')
    return remove()
  })
  const lines = logOf(server)
  const { http } = await lines('Goethe is ready')
  const { host, port } = http as { host: string; port: number }
  const statusFor = async (token: string): Promise<number> => {
    const headers = { authorization: `Bearer ${token}` }
    return (await fetch(`http://${host}:${port}/v1/status`, { headers })).status
  }
  const after = async (message: string): Promise<unknown[]> => {
    server.kill('SIGHUP')
    const { problems } = await lines(message)
    return [problems, await statusFor(one), await statusFor(other)]
  }
  expect([await statusFor(one), await statusFor(other)]).toEqual([200, 401])

  await known(other)
  const message = 'The new authentication settings are in effect'
  expect(await after(message)).toEqual([undefined, 401, 200])

  await writeFile(config, '{ "auth": { "tokens": [{ "name": "me"')
  const broken = 'The new configuration is invalid; the server keeps the old one'
  expect(await after(broken)).toEqual([
    expect.arrayContaining([expect.stringContaining('is neither YAML nor JSON')]),
    401,
    200,
  ])
  await writeFile(config, '')
  expect(await after(broken)).toEqual([
    [expect.stringContaining('would turn off authentication')],
    401,
    200,
  ])

  server.kill('SIGTERM')
  expect(await resultOf(server)).toMatchObject({ code: 0, stderr: '' })
})

test('on a terminal, the server prints its addresses and the next commands', async () => {
  const { code, stdout, stderr } = await runGoethe(['serve', '--data', data, ...anyPorts], {
    terminal: true,
    interruptAt: 'Goethe is ready',
  })
  expect(code).toBe(0)
  expect(stdout).toMatch(/^\d\d:\d\d:\d\d\.\d{3} info +Goethe is ready/m)
  expect(stderr).toMatch(/^ {2}gRPC {2}goethe:\/\/127\.0\.0\.1:\d+$/m)
  expect(stderr).toContain('The server listens on loopback only')
  expect(stderr).toMatch(/goethe read orders --follow --server goethe:\/\/127\.0\.0\.1:\d+$/m)
})

test('`npm start` prints the next commands wherever its output goes', async () => {
  const { stdout, stderr } = await runGoethe(['serve', '--data', data, ...anyPorts], {
    environment: { npm_lifecycle_event: 'start', npm_command: 'run-script' },
    interruptAt: 'Goethe is ready',
  })
  expect(stdout).toContain('"Goethe is ready"')
  expect(stderr).toContain("npx goethe append orders '")
})

test('--print-config prints the effective configuration: flags, then environment, then defaults', async () => {
  const { stdout } = await runGoethe(['serve', '--print-config', '--grpc-port', '4000'], {
    environment: { GOETHE_GRPC_PORT: '3000', GOETHE_HTTP_PORT: '3001', GOETHE_SERVER: 'ignored' },
  })
  expect(stdout).toMatch(/^ {2}port: 4000$/m)
  expect(stdout).toMatch(/^ {2}port: 3001$/m)
  expect(stdout).toMatch(/^data: \.\/goethe-data$/m)
})

test('all mistakes in a configuration are reported at once', async () => {
  const { code, stderr } = await runGoethe(['serve', '--grpc-port', 'x', '--durability', 'maybe'])
  expect(code).toBe(2)
  expect(stderr).toContain("\n  --grpc-port is 'x'")
  expect(stderr).toContain("\n  --durability is 'maybe'")
})

test('every setting has a flag that the help describes', async () => {
  const { settings } = await import('@goethe/server')
  const { stdout } = await runGoethe(['serve', '--help'])
  for (const { flag, default: value } of settings()) {
    expect(stdout).toContain(value === true ? flag.replace('--', '--no-') : flag)
  }
})

/** Returns the address of a server in another process. */
async function addressOf(server: ChildProcessWithoutNullStreams): Promise<string> {
  const { grpc } = await logOf(server)('Goethe is ready')
  const { host, port } = grpc as { host: string; port: number }
  return `goethe://${host}:${port}`
}

/**
 * Returns a function that waits for the next line with a message in the log of a server in another
 * process.
 */
function logOf(
  server: ChildProcessWithoutNullStreams,
): (message: string) => Promise<Record<string, unknown>> {
  const lines = createInterface({ input: server.stdout })[Symbol.asyncIterator]()
  return async (message) => {
    for (;;) {
      const { value, done } = await lines.next()
      if (done === true) throw new Error(`The server has ended before it said '${message}'`)
      const line = JSON.parse(value) as Record<string, unknown>
      if (line['msg'] === message) return line
    }
  }
}
