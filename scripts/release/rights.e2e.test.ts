import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import {
  afterAll,
  afterEach,
  beforeAll,
  beforeEach,
  expect,
  onTestFinished,
  test,
  vi,
} from 'vitest'
import { missingRights } from './rights.ts'

const packageOf = (name: string, ...owners: string[]) => ({
  name,
  'dist-tags': { latest: '1.0.0' },
  versions: { '1.0.0': { name, version: '1.0.0' } },
  maintainers: owners.map((owner) => ({ name: owner, email: `${owner}@example.com` })),
})

/** What the registry and GitHub answer. Some requests need the token that follows their path. */
const answers: Record<string, object> = {
  'GET /-/whoami Bearer anna': { username: 'anna' },
  'GET /own': packageOf('own', 'ben', 'anna'),
  'GET /taken': packageOf('taken', 'annabel'),
  'GET /empty': packageOf('empty'),
  'GET /unlisted': { ...packageOf('unlisted'), maintainers: undefined },
  'GET /-/org/team/user': { anna: 'developer' },
  'GET /-/org/others/user': { ben: 'owner' },
  'GET /identity?audience=npm%3A127.0.0.1 Bearer job': { value: 'workflow' },
  'POST /-/npm/v1/oidc/token/exchange/package/@team%2fa Bearer workflow': { token: 'short' },
}

const server = createServer(({ method, url, headers }, response) => {
  const answer = answers[`${method} ${url}`] ?? answers[`${method} ${url} ${headers.authorization}`]
  const failure = { '/broken': 500, '/-/whoami': 401 }[url!] ?? 404
  response.writeHead(answer ? 200 : failure).end(JSON.stringify(answer ?? {}))
})
const host = () => `//127.0.0.1:${(server.address() as AddressInfo).port}/`
const loginOf = (token: string) => [
  `--registry=http:${host()}`,
  `--${host()}:_authToken=${token}`,
  '--fetch-retries=0',
]
const sentencesWith = (texts: string[]) => texts.map((text) => expect.stringContaining(text))

beforeAll(async () => void (await once(server.listen(0, '127.0.0.1'), 'listening')))
afterAll(() => void server.close())
beforeEach(() => void vi.stubEnv('ACTIONS_ID_TOKEN_REQUEST_URL', undefined))
afterEach(() => void vi.unstubAllEnvs())

test.each([
  ['anna', 'own', []],
  ['anna', 'free', []],
  ['anna', '@anna/a', []],
  ['anna', '@team/a', []],
  ['anna', 'taken', ['publishConfig.name']],
  ['anna', '@others/a', ['@others.']],
  ['anna', '@none/a', ['@none.']],
  ['anna', 'broken', ['could not be checked']],
  ['expired', '@team/a', ['npm login']],
  ['expired', 'taken', ['npm login', 'belongs to annabel']],
])('the rights of the login %s to %s', async (token, name, expected) => {
  expect(await missingRights(name, loginOf(token))).toEqual(sentencesWith(expected))
})

test('a registry that lists no maintainers causes a warning, and no refusal', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  expect(await missingRights('unlisted', loginOf('anna'))).toEqual([])
  expect(await missingRights('empty', loginOf('anna'))).toEqual([])
  expect(warn.mock.calls.flat()).toEqual(
    sentencesWith(['unlisted, so this check cannot tell', 'empty, so this check cannot tell']),
  )
})

test.each([
  ['job', '@team/a', []],
  ['job', 'own', ['trusted publisher of own']],
  ['expired', 'own', ['no identity token']],
])('the rights of a workflow with the token %s to %s', async (token, name, expected) => {
  vi.stubEnv('ACTIONS_ID_TOKEN_REQUEST_URL', `http:${host()}identity`)
  vi.stubEnv('ACTIONS_ID_TOKEN_REQUEST_TOKEN', token)
  const missing = await missingRights(name, [`--registry=http:${host()}`])
  expect(missing).toEqual(sentencesWith(expected))
})
