import type { FastifyInstance } from 'fastify'
import { GoetheError } from '@goethe/core'
import { checkSelector } from '@goethe/core/internal/arguments'
import { forbidden } from '../../auth/authorized-log.js'
import { allowsSelector } from '../../grants.js'
import type { ServerContext } from '../../server-context.js'
import { sendJson } from '../call/call.js'
import { toJson } from '../call/event-json.js'
import { selectorOf } from '../read/read-routes.js'
import { answers, object, selectorProperties } from '../parameters/schemas.js'

const lifetimeMsMax = 3_600_000
const lifetimeMsDefault = 600_000

const body = object({
  ...selectorProperties,
  lifetimeMs: {
    type: 'integer',
    minimum: 1000,
    maximum: lifetimeMsMax,
    default: lifetimeMsDefault,
    description: 'How long the ticket and its reads last, at most an hour',
  },
})

/** Gives a program a ticket for a web page, which then reads without a token. */
export function ticketRoute(app: FastifyInstance, { clock, tickets, mount }: ServerContext): void {
  app.post<{ Body: { topic?: string; prefix?: string; lifetimeMs: number } }>(
    '/tickets',
    {
      // Validation would turn null into the empty prefix, which covers all topics.
      preValidation: async ({ body: asked }) => {
        if (asked?.prefix === null) delete asked.prefix
      },
      schema: {
        operationId: 'createTicket',
        summary: 'Get a ticket with which a web page can read for a while, as ?ticket=…',
        tags: ['events'],
        body,
        response: answers(
          object({
            ticket: { type: 'string' },
            expiresAt: { type: 'string', format: 'date-time' },
          }),
        ),
      },
    },
    (request, reply) => {
      if (mount !== undefined) {
        const message = 'This log takes no tickets, because its application authorizes each request'
        throw new GoetheError('GOETHE_INVALID_ARGUMENT', message)
      }
      const { name, grants, expiresAtMs = Infinity } = request.call.identity!
      const selector = checkSelector(selectorOf(request.body))
      const topics = selector.type === 'topic' ? selector.topic : `${selector.prefix}*`
      if (!allowsSelector(grants, 'read', selector)) throw forbidden('read', topics)
      checkNamed(request.body)
      const nowMs = Number(clock.now() / 1_000_000n)
      const until = Math.min(nowMs + request.body.lifetimeMs, expiresAtMs)
      const ticket = tickets.issue({ by: name, topics, until })
      void reply.header('cache-control', 'no-store')
      return sendJson(reply, toJson({ ticket, expiresAt: new Date(until) }))
    },
  )
}

/** Refuses a ticket that would cover more than the request names. */
function checkNamed({ topic, prefix }: { topic?: string; prefix?: string }): void {
  if (topic === undefined && prefix === undefined) {
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      "A ticket needs 'topic' or 'prefix'; the empty prefix covers all topics",
    )
  }
  if (topic?.endsWith('*') !== true) return
  throw new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    "The topic of a ticket cannot end with '*', which rights use for prefixes; for several topics, pass 'prefix'",
  )
}
