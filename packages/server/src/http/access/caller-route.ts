import type { FastifyInstance } from 'fastify'
import type { ServerContext } from '../../server-context.js'
import { sendJson } from '../call/call.js'
import { toJson } from '../call/event-json.js'
import { answers, object } from '../parameters/schemas.js'

/** Tells callers who they are and what they may do, so that a program can offer only that. */
export function callerRoute(app: FastifyInstance, { mount }: ServerContext): void {
  const grant = object({
    topics: { type: 'string', description: 'A topic, or a prefix followed by *' },
    rights: {
      type: 'array',
      items: { type: 'string', enum: ['read', 'append', 'consume', 'admin'] },
    },
  })
  app.get(
    '/caller',
    {
      schema: {
        operationId: 'getCaller',
        summary: 'Get the name and the permissions of the caller',
        tags: ['log'],
        response: answers(
          object({
            name: { type: 'string' },
            grants: { type: 'array', items: grant },
            isMounted: {
              type: 'boolean',
              description:
                'True if the login of an application identifies the callers, and no token does',
            },
          }),
        ),
      },
    },
    (request, reply) => {
      const { name, grants } = request.call.identity!
      return sendJson(reply, toJson({ name, grants, isMounted: mount && true }))
    },
  )
}
