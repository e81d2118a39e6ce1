/**
 * The guard against DNS rebinding. An attacker can point a host name to 127.0.0.1. In the browser
 * of somebody who opens the attacker's page, this server then belongs to the attacker's site.
 *
 * If callers must authenticate, such a page gets nothing. Otherwise the server answers only for
 * host names that nobody on the internet can register, and for those that its settings name.
 */
import { isIP } from 'node:net'
import { GoetheError } from '@goethe/core'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.js'
import { isAuthRequired } from '../../config/config-auth.js'
import { memberOf } from '../../config/member-name.js'
import type { ServerContext } from '../../server-context.js'

const localhost = /(^|\.)localhost$/

/** Names that the public DNS does not have, such as the services of Docker Compose and Kubernetes. */
const privateName = /^[^.]*$|\.(internal|local|localdomain|lan|home\.arpa|svc|consul)$/

/** Refuses requests for host names that others can control, on all routes of an instance. */
export function checkHosts(app: FastifyInstance, { config }: ServerContext): void {
  app.addHook('onRequest', async (request) => {
    if (!isForeignHost(request, config)) return
    throw new GoetheError(
      'GOETHE_FORBIDDEN',
      `The request is for '${request.hostname.slice(0, 100)}'. A server without authentication ` +
        'refuses this host name, because any website can point its own name to the server. ' +
        'If the name is yours, add it to http.allowedHosts',
    )
  })
}

/** True if the request may come from a page of another website that could read the response. */
export function isForeignHost({ hostname, protocol }: FastifyRequest, config: Config): boolean {
  // Over TLS, a browser checks the name against the certificate.
  if (isAuthRequired(config.auth) || protocol === 'https') return false
  const name = plainName(hostname)
  if (isIP(name) !== 0 || localhost.test(name)) return false
  // Without `insecure`, the server listens only on its own machine, where no other service calls it.
  if (config.insecure && privateName.test(name)) return false
  return ![...config.http.allowedHosts, ...memberHosts(config)].some((allowed) =>
    allowed.startsWith('.')
      ? `.${name}`.endsWith(plainName(allowed))
      : allowed === '*' || name === plainName(allowed),
  )
}

/** The names under which other members send clients to this one. */
function memberHosts(config: Config): string[] {
  const { mode, url, address } = config.cluster
  if (mode === 'none') return []
  const host = url?.replace(/^\w+:\/\/|\/.*$/g, '') ?? address ?? memberOf(config)
  return [host.replace(/:\d+$/, '')]
}

function plainName(host: string): string {
  return host.toLowerCase().replace(/^\[|[\].]$/g, '')
}
