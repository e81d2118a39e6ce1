/** A mounted handler shares its origin and its cookies with the application. These guards follow from that. */
import { GoetheError } from '@goethe/core'
import type { FastifyInstance } from 'fastify'
import { isSameOrigin } from '../access/origin.js'
import { protection } from '../streams/stream-answers.js'

/** No browser runs these types. A comma could add a second type, which browsers would prefer. */
const harmlessType =
  /^(application\/(x-ndjson|([\w.-]+\+)?json)|text\/(plain|event-stream))\s*(;[^,]*)?$/i

const feedType = /^(text\/event-stream|application\/x-ndjson)/

/** A browser adds the user's cookie to the requests of any page, so only the application's own pages may call. */
export function refuseOtherSites(app: FastifyInstance): void {
  app.addHook('onRequest', async (request) => {
    const { origin, 'sec-fetch-site': site } = request.headers
    // Browsers send Sec-Fetch-Site only with HTTPS and to localhost, but Origin with each request that writes.
    if (site === 'same-origin') return
    const isUnknown = site === undefined || site === 'none'
    if (isUnknown && (origin === undefined || isSameOrigin(request, origin))) return
    throw new GoetheError(
      'GOETHE_FORBIDDEN',
      "Only pages of the application's own origin may use the log. Without HTTPS, a proxy must keep the Host header",
    )
  })
}

/** Callers choose the content types of streams and CloudEvents. A sandbox stops a page, but not a script or a style. */
export function guardAnswers(app: FastifyInstance): void {
  app.addHook('onSend', async ({ method }, reply) => {
    void reply.headers(protection)
    const type = String(reply.getHeader('content-type') ?? '')
    if (method === 'GET' && type !== '' && !harmlessType.test(type))
      void reply.header('content-type', 'application/octet-stream')
    // The application's compression would hold live events back.
    if (feedType.test(type)) void reply.header('cache-control', 'no-store, no-transform')
  })
}
