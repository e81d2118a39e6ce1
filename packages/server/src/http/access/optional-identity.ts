/** Identifies the caller of a route that needs no credentials, but shows more to a known caller. */
import type { FastifyRequest } from 'fastify'
import { isAuthRequired } from '../../config/config-auth.js'
import type { Identity } from '../../identity.js'
import type { ServerContext } from '../../server-context.js'
import { identityOf, presentsCredential } from '../call/call.js'
import { isForeignHost } from './host.js'

/** Resolves with undefined if the caller has no valid credentials. */
export async function optionalIdentity(
  request: FastifyRequest,
  context: ServerContext,
): Promise<Identity | undefined> {
  // A page of another website gets only what unknown callers get.
  if (isForeignHost(request, context.config)) return undefined
  // A probe without credentials does not count as a failed attempt.
  if (isAuthRequired(context.config.auth) && !presentsCredential(request)) return undefined
  return identityOf(request, context).catch(() => undefined)
}
