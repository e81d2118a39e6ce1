/** A server for the workers, in each of the setups that they must work with. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { connect } from 'goethe/client'
import type { EventLogApi } from 'goethe/core'
import { PostgresServer } from '../../../packages/postgres/tests-support/postgres-server.js'
import { tempFolder } from '../../../packages/server/tests-support/temp-folder.js'
import { siteOf, startNginx } from '../../../tests/browser/nginx-process.js'
import { startServerProcess } from '../../../tests/server/server-process.js'

export const setups = ['a directory', 'PostgreSQL', 'nginx, TLS and a token'] as const
export type Setup = (typeof setups)[number]

/** Disposes of a resource when the test ends, and returns it. */
export type Use = <Resource extends AsyncDisposable>(resource: Resource) => Resource

export interface Deployment {
  /** A client with all permissions. */
  readonly log: EventLogApi
  /** The address and the environment of a worker. */
  readonly url: string
  readonly environment: Record<string, string>
  stop(signal: NodeJS.Signals): Promise<unknown>
  start(): Promise<unknown>
}

/** The worker has only the permissions that the guide names. */
const tokens = Object.entries({
  operator: [{ topics: '*', rights: ['read', 'append', 'consume', 'admin'] }],
  worker: [{ topics: 'orders', rights: ['consume'] }],
}).map(([name, grants]) => ({
  name,
  grants,
  sha256: createHash('sha256').update(name).digest('hex'),
}))

export async function deploy(setup: Setup, isGrpc: boolean, use: Use): Promise<Deployment> {
  const { path } = use(await tempFolder())
  const isProxied = setup === 'nginx, TLS and a token'
  const config = join(path, 'goethe.yaml')
  await writeFile(config, JSON.stringify(isProxied ? { auth: { tokens } } : {}))
  const options = {
    data: join(path, 'log'),
    args: ['--config', config],
    ...(setup === 'PostgreSQL' && { postgres: use(await PostgresServer.start()).address }),
  }
  let server = use(await startServerProcess(options))
  const ports = { grpcPort: server.grpc.port, httpPort: server.http.port }
  const url = `http://127.0.0.1:${isGrpc ? ports.grpcPort : ports.httpPort}`
  return {
    log: use(connect(server.address, isProxied ? { token: 'operator' } : {})),
    ...(isProxied ? await proxy(path, url, isGrpc, use) : { url, environment: {} }),
    stop(signal) {
      server.kill(signal)
      return server.ended
    },
    start: async () => (server = use(await startServerProcess({ ...options, ...ports }))),
  }
}

/** Starts nginx with the manual's configuration, and with TLS. */
async function proxy(
  folder: string,
  url: string,
  isGrpc: boolean,
  use: Use,
): Promise<Pick<Deployment, 'url' | 'environment'>> {
  // Since 3.13, Python demands extensions that the certificates of TestAuthority lack.
  const [certFile, keyFile] = [join(folder, 'cert.pem'), join(folder, 'key.pem')]
  await promisify(execFile)('openssl', [
    ...'req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=proxy'.split(' '),
    '-addext',
    'subjectAltName=IP:127.0.0.1',
    '-out',
    certFile,
    '-keyout',
    keyFile,
  ])
  const site = await siteOf(isGrpc ? '4-deploy/server.md' : '5-operate/console.md', url)
  const tls = `$& ssl; ssl_certificate ${certFile}; ssl_certificate_key ${keyFile}`
  const { address } = use(await startNginx(folder, site.replace(/listen [^;]+/, tls)))
  return {
    url: `https://${address}${isGrpc ? '' : '/goethe/'}`,
    environment: { GOETHE_TOKEN: 'worker', GOETHE_TLS_CA: certFile },
  }
}
