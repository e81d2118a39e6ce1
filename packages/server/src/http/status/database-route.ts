import { GoetheError } from '@goethe/core'
import type { FastifyInstance } from 'fastify'
import { forbidden } from '../../auth/authorized-log.js'
import { isOperator } from '../../grants.js'
import type { ServerContext } from '../../server-context.js'
import { sendJson } from '../call/call.js'
import { toJson } from '../call/event-json.js'
import { answers, object } from '../parameters/schemas.js'

const finding = object({
  what: { type: 'string', description: 'What was checked' },
  state: { type: 'string', enum: ['good', 'warning', 'bad'] },
  message: { type: 'string' },
  advice: { type: 'string', description: 'Missing if the state is good' },
})

/** The checks of the database. They name its address and its rights, so only operators get them. */
export function databaseRoute(app: FastifyInstance, context: ServerContext): void {
  app.get(
    '/database',
    {
      schema: {
        operationId: 'inspectDatabase',
        summary: 'Check the database of a log in PostgreSQL, as `goethe doctor` does',
        tags: ['log'],
        response: answers(object({ findings: { type: 'array', items: finding } })),
      },
    },
    async (request, reply) => {
      const { identity } = request.call
      if (identity === undefined || !isOperator(identity)) throw forbidden('admin', '*')
      if (context.database === undefined)
        throw new GoetheError(
          'GOETHE_INVALID_ARGUMENT',
          'The log of this server is not in PostgreSQL',
        )
      return sendJson(reply, toJson({ findings: await context.database.examine() }))
    },
  )
}
