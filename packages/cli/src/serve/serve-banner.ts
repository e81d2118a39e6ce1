import type { Address, Config } from '@goethe/server'
import { defaultServer } from '../opening/default-server.js'
import { escapeControls } from '../output/payload.js'

/**
 * Returns what a user needs to know after starting a server. `command` is how to call this program.
 */
export function serveBanner(
  config: Config,
  { grpc, http }: { grpc: Address; http: Address },
  command: string,
): string[] {
  const isEncrypted = config.tls.cert !== undefined
  const url = `${isEncrypted ? 'https' : 'http'}://${hostPort(http)}`
  const address = `goethe://${hostPort(grpc)}`
  const { tokens, jwt, certificates } = config.auth
  const isOpen = tokens.length === 0 && jwt === undefined && certificates.length === 0
  const isLocal = [grpc, http].every(({ host }) => isLoopback(host))
  const options = [
    address === defaultServer ? '' : ` --server ${address}`,
    isEncrypted ? ' --tls-ca CA.pem' : '',
    isOpen ? '' : ' --token TOKEN',
  ].join('')
  const { postgres, data } = config
  const place = postgres.url === undefined ? data : `schema '${postgres.schema}' of PostgreSQL`
  return [
    '',
    `Goethe serves the log in ${escapeControls(place)}`,
    `  gRPC  ${address}`,
    `  HTTP  ${url}`,
    ...(config.http.console ? ['', `To look into the log, open ${url}/ in a browser.`] : []),
    '',
    isLocal
      ? 'The server listens on loopback only: every program on this machine can reach it, but no other machine.'
      : 'Other machines can reach it.',
    ...(isLocal
      ? [
          'To serve other machines, set --grpc-host and --http-host, and add TLS and tokens (goethe token).',
        ]
      : []),
    '',
    'Next, in another terminal:',
    `  ${command} append orders '{"item":"Faust"}'${options}`,
    `  ${command} read orders --follow${options}`,
    '',
    'To stop the server, press Ctrl-C.',
    '',
  ]
}

function hostPort({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || host.startsWith('127.')
}
