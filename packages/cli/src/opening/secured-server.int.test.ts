import { createHash } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { TestAuthority } from '../../../server/tests-support/certificates.js'
import { type TestServer, startTestServer } from '../../../server/tests-support/test-server.js'
import { runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

describe('a server with TLS and tokens', () => {
  let authority: TestAuthority
  let stranger: TestAuthority
  let server: TestServer
  let address: string
  let remove: () => Promise<void>

  beforeAll(async () => {
    const folder = await temporaryFolder()
    ;({ remove } = folder)
    authority = await TestAuthority.create(folder.folder)
    stranger = await TestAuthority.create(folder.folder, 'stranger')
    const own = await authority.sign('server')
    const all = [{ topics: '*', rights: ['read', 'append', 'consume', 'admin'] }]
    const few = [{ topics: 'orders', rights: ['append'] }]
    server = await startTestServer({
      flags: {
        tlsCert: own.certFile,
        tlsKey: own.keyFile,
        authTokens: JSON.stringify([
          { name: 'keeper', sha256: sha256('keeper-token'), grants: all },
          { name: 'till', sha256: sha256('till-token'), grants: few },
        ]),
      },
    })
    address = `goethe://127.0.0.1:${server.server.addresses.grpc.port}`
  })
  afterAll(async () => {
    await server[Symbol.asyncDispose]()
    await remove()
  })

  test('accepts the options of commands', async () => {
    const options = ['--server', address, '--token', 'keeper-token', '--tls-ca', authority.certFile]
    const run = async (...args: string[]) => runGoethe([...args, ...options])
    const appended = await run('append', 'plays', 'Faust', 'Egmont')
    expect(appended).toMatchObject({ code: 0, stderr: '' })
    expect(JSON.parse(appended.stdout)).toMatchObject({ topic: 'plays', count: 2 })
    expect(await run('read', 'plays', '--payloads')).toEqual({
      code: 0,
      stdout: 'Faust\nEgmont\n',
      stderr: '',
    })
    expect((await run('topics', '--names')).stdout.split('\n')).toContain('plays')
    expect(await run('doctor', '--text')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('The connection is encrypted.') as string,
    })
  })

  test('accepts the variables of the environment', async () => {
    expect(await goethe('append', 'letters', 'to Schiller')).toMatchObject({ code: 0, stderr: '' })
    expect(await goethe('consume', 'letters', '-c', 'x', '--limit', '1')).toMatchObject({ code: 0 })
  })

  test.each([
    [['append', 'orders', 'x']],
    [['read', 'orders']],
    [['read', 'orders', '--follow']],
    [['consume', 'orders', '-c', 'x']],
    [['topics']],
    [['verify']],
    [['export']],
  ])('refuses %j with an unknown token', async (args) => {
    const { code, stdout, stderr } = await goethe(...args, '--token', 'wrong')
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' })
    expect(stderr)
      .toBe(`goethe: The token is not valid; ask the operator for a valid one (GOETHE_UNAUTHENTICATED)
        Pass a valid token with --token, or as GOETHE_TOKEN; \`goethe token\` creates one
`)
  })

  test('asks for a token if there is none', async () => {
    const { code, stderr } = await goethe({ GOETHE_TOKEN: '' }, 'topics')
    expect(code).toBe(1)
    expect(stderr).toMatch(/^goethe: .*pass a token.* \(GOETHE_UNAUTHENTICATED\)$/m)
    expect(stderr).toContain('--token, or as GOETHE_TOKEN')
  })

  test('names the missing right', async () => {
    expect(await goethe('append', 'orders', 'x', '--token', 'till-token')).toMatchObject({
      code: 0,
    })
    const { code, stderr } = await goethe('read', 'orders', '--token', 'till-token')
    expect(code).toBe(1)
    expect(stderr).toMatch(
      /^goethe: .*Missing permission 'read' on 'orders'; ask the operator for it \(GOETHE_FORBIDDEN\)$/m,
    )
  })

  test.each([
    [['append', 'orders', 'x']],
    [['read', 'orders']],
    [['consume', 'orders', '-c', 'x']],
  ])('is not trusted by %j with the certificate of another authority', async (args) => {
    const { code, stderr } = await goethe(...args, '--tls-ca', stranger.certFile)
    expect(code).toBe(1)
    expect(stderr).toContain(`goethe: The certificate of the server at ${address} is not trusted`)
    expect(stderr).toContain('Pass the certificate of its CA with --tls-ca FILE')
    expect(stderr).not.toContain('goethe serve')
  })

  test('is not trusted without its CA certificate', async () => {
    const { code, stderr } = await goethe({ GOETHE_TLS_CA: '', GOETHE_TLS: '1' }, 'topics')
    expect(code).toBe(1)
    expect(stderr).toContain('is not trusted')
  })

  test('refuses a connection without TLS', async () => {
    const { code, stderr } = await goethe({ GOETHE_TLS_CA: '' }, 'topics')
    expect(code).toBe(1)
    expect(stderr).toContain(
      `goethe: The server at ${address} does not accept unencrypted connections`,
    )
    expect(stderr).toContain('Pass --tls or --tls-ca FILE')
    expect(stderr).not.toContain('goethe serve')
  })

  test('a missing certificate file is reported with its path', async () => {
    expect(await goethe('topics', '--tls-ca', '/nowhere/ca.pem')).toEqual({
      code: 3,
      stdout: '',
      stderr: 'goethe: The file /nowhere/ca.pem does not exist\n',
    })
  })

  test.each([
    [['--tls-ca', import.meta.filename], "'tls.ca' must be PEM text"],
    [['--token', 'two words'], "'token' contains invalid characters"],
    [['--tls-cert', 'BESIDE'], "'tls.cert' and 'tls.key' must be set together"],
  ])('%j is wrong usage', async (args, message) => {
    const known = args.map((arg) => (arg === 'BESIDE' ? authority.certFile : arg))
    const { code, stderr } = await goethe('topics', ...known)
    expect(code).toBe(2)
    expect(stderr).toContain(message)
  })

  /**
   * Runs a command with everything it needs in the environment. Options, and variables in a first
   * argument, override that.
   */
  async function goethe(...args: (string | Record<string, string>)[]) {
    const [first] = args
    const environment = {
      GOETHE_SERVER: address,
      GOETHE_TOKEN: 'keeper-token',
      GOETHE_TLS_CA: authority.certFile,
      ...(typeof first === 'object' && first),
    }
    return runGoethe(
      args.filter((argument) => typeof argument === 'string'),
      { environment },
    )
  }
})

function sha256(token: string): string {
  return createHash('sha256').update(token).digest('hex')
}
