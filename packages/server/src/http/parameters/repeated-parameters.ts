import type { FastifyInstance } from 'fastify'

/**
 * Makes an array of each parameter that a query may have several times, also if it is there once.
 * The schemas of routes say which ones these are.
 */
export function repeatParameters(app: FastifyInstance): void {
  app.addHook('preValidation', (request, _reply, done) => {
    const query = request.query as Record<string, unknown>
    const schema = request.routeOptions.schema?.querystring as
      | { properties?: Record<string, { type?: unknown }> }
      | undefined
    for (const [name, value] of Object.entries(query)) {
      if (typeof value !== 'string') continue
      if (schema?.properties?.[name]?.type === 'array') query[name] = [value]
    }
    done()
  })
}
