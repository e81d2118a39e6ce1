/** Appends events: one event that is the whole body, or several events described in JSON. */
import { GoetheError, type NewEvent } from '@goethe/core'
import { isBytes } from '@goethe/core/internal/support'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { ServerContext } from '../../server-context.js'
import { logOf, sendJson } from '../call/call.js'
import { type QueryConditions, conditionsOfQuery } from './append-conditions.js'
import { type Spend, costOfTimesAndKeys, spenderOf } from '../bodies/body-cost.js'
import { eventsOfBody } from './body-events.js'
import { hasCloudEvents } from './cloud-event-bodies.js'
import { appendCloudEvents } from './cloud-event-append.js'
import { checkedEvent } from './event-input.js'
import { receiptJson } from '../call/event-json.js'
import { answers, topicParams } from '../parameters/schemas.js'
import { appendQuery, eventInput, receiptSchema } from './append-schemas.js'
import { idempotencyKeyOf } from './idempotency-key.js'

interface AppendQuery extends QueryConditions {
  type?: string
  tag?: string[]
  raw?: boolean
  onlyData?: boolean
}

/** The parser returns the body of an append to one topic as bytes, whatever its content type. */
export function appendRoutes(app: FastifyInstance, context: ServerContext): void {
  app.removeAllContentTypeParsers()
  app.addContentTypeParser('*', { parseAs: 'buffer' }, (_request, body, done) => {
    done(null, body)
  })
  app.post<{ Params: { topic: string }; Querystring: AppendQuery; Body: Buffer | undefined }>(
    '/topics/:topic/events',
    {
      schema: {
        operationId: 'append',
        summary: 'Append one event or several to a topic',
        description:
          'A list of application/json and the lines of application/x-ndjson describe events in ' +
          'JSON; each element of application/cloudevents-batch+json is an event; any other body ' +
          'is one event as it is. CloudEvents set the type, tags, metadata and time, also by headers such ' +
          'as ce-type, and a repeated source and id is stored once. Conditions may also be headers, such as ' +
          'Goethe-Expect. The keys of the events, or the header Idempotency-Key, make the request safe to repeat.',
        tags: ['events'],
        params: topicParams,
        querystring: appendQuery,
        response: {
          ...answers(receiptSchema),
          204: { description: 'The batch of CloudEvents is empty', type: 'null' },
        },
      },
      config: {
        takesEvents: true,
        describedBody: {
          content: {
            'application/json': { schema: { type: 'array', items: eventInput } },
            'application/x-ndjson': { schema: eventInput },
            'application/cloudevents+json': { schema: { type: 'object' } },
            'application/cloudevents-batch+json': {
              schema: { type: 'array', items: { type: 'object' } },
            },
            'application/octet-stream': { schema: { type: 'string', format: 'binary' } },
          },
        },
      },
    },
    async (request, reply) => {
      const { params, query, headers, call, body = Buffer.alloc(0) } = request
      const now = context.clock.now()
      const conditions = conditionsOfQuery(request, now)
      const spend = spenderOf(context, request, body)
      const events = [eventsOf(request, body, now, spend)].flat()
      // CloudEvents allow an empty batch. The right to append was checked before the body was read.
      if (events.length === 0) return reply.code(204).send()
      spend(costOfTimesAndKeys(events, conditions.time))
      const areCloudEvents = !query.raw && hasCloudEvents(headers, query.onlyData === true)
      // Events with keys normally make the header Idempotency-Key needless. But release 0.14 stores CloudEvents under
      // that header and not under their keys, so this hides their keys from `idempotencyKeyOf`.
      const entry = { ...conditions, payloads: areCloudEvents ? [] : events }
      const options = {
        idempotencyKey: idempotencyKeyOf(headers, [entry]),
        ...conditions,
        signal: call.gone,
      }
      const log = logOf(request)
      const receipt = await (areCloudEvents
        ? appendCloudEvents(log, params.topic, events as NewEvent[], options)
        : log.append(params.topic, events, options))
      return sendJson(reply, JSON.stringify(receiptJson(receipt)))
    },
  )
}

function eventsOf(
  { query, headers }: FastifyRequest<{ Querystring: AppendQuery }>,
  body: Buffer,
  now: bigint,
  spend: Spend,
): Uint8Array | NewEvent | (Uint8Array | NewEvent)[] {
  const { type, tag: tags, raw, onlyData } = query
  const hasLabels = type !== undefined || tags !== undefined
  const events =
    raw === true ? body : eventsOfBody(body, headers, now, spend, { onlyData, hasLabels })
  if (!hasLabels) return events
  if (isBytes(events)) {
    return checkedEvent({ type, tags, payload: events }, 'The event')
  }
  throw new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    "'type' and 'tag' need a body that is one plain event; otherwise, set them for each event in the body",
  )
}
