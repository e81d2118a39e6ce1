/** A server with one token for all topics and one for `orders-*`, and with topics of both kinds. */
import { hashToken, newToken } from '../src/auth/tokens.js'
import type { Grant, Right } from '../src/identity.js'
import { type TestServer, type TestServerOptions, startTestServer } from './test-server.js'

export interface LimitedServer {
  readonly server: TestServer
  /** Has all rights in `orders-*`, and none elsewhere. */
  readonly token: string
  readonly rootToken: string
}

const rights: Right[] = ['read', 'append', 'consume', 'admin']

/** A token with one right in `orders-*`. */
export const tokenWithOnly = (right: Right): string => `only-${right}`
/** A token with all other rights in all topics. */
export const tokenWithout = (right: Right): string => `without-${right}`
export const tokenWithNothing = 'nothing'

export async function startLimitedServer({
  flags = {},
  ...options
}: TestServerOptions = {}): Promise<LimitedServer> {
  const [token, rootToken] = [newToken(), newToken()]
  const entry = (name: string, secret: string, topics: string, granted = rights) => {
    const grants: Grant[] = granted.length === 0 ? [] : [{ topics, rights: granted }]
    return { name, sha256: hashToken(secret), grants }
  }
  const authTokens = [
    entry('clerk', token, 'orders-*'),
    entry('root', rootToken, '*'),
    entry('nobody', tokenWithNothing, '*', []),
    ...rights.flatMap((right) => [
      entry('one', tokenWithOnly(right), 'orders-*', [right]),
      entry(
        'others',
        tokenWithout(right),
        '*',
        rights.filter((other) => other !== right),
      ),
    ]),
  ]
  const server = await startTestServer({ flags: { authTokens, ...flags }, ...options })
  for (const topic of ['orders', 'orders-1', 'orders-2', 'secret']) {
    await server.server.log.append(topic, Buffer.from(`in ${topic}`))
    await server.server.log.cursor(topic, 'reader').seek('start')
  }
  return { server, token, rootToken }
}
