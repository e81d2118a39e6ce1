import type { FastifyInstance } from 'fastify'

/**
 * Browsers and most other clients take `.` and `..` for steps in a path, also if they are encoded. So a path may have
 * these names of topics and consumers as `:.` and `:..`. No other name has a colon.
 */
export function acceptDotNames(app: FastifyInstance): void {
  app.addHook('preValidation', (request, _reply, done) => {
    const params = request.params as Record<string, string | undefined>
    for (const kind of ['topic', 'consumer']) {
      const name = params[kind]
      if (name === ':.' || name === ':..') params[kind] = name.slice(1)
    }
    done()
  })
}
