/** Schedules an event, removes or runs a waiting one, and lists them. */
import type { Consistency, WaitingEvent } from '@goethe/core'
import { listPageDefault } from '@goethe/core/internal/basics'
import type { FastifyInstance } from 'fastify'
import type { ServerContext } from '../../server-context.js'
import {
  conflictingEvents,
  recurrenceProperties,
  scheduleProperties,
  conditionNames,
} from './append-schemas.js'
import { logOf, sendJson } from '../call/call.js'
import { takeEntriesBodies } from '../bodies/entries-body.js'
import { type PayloadFormat, contentFields, toJson } from '../call/event-json.js'
import { selectorOf } from '../read/read-routes.js'
import { type ScheduleJson, scheduleOfJson } from './schedule-input.js'
import {
  answers,
  consistencyProperties,
  eventAttributes,
  object,
  payloadProperty,
  selectorProperties,
  topicParams,
} from '../parameters/schemas.js'

interface ListQuery {
  topic?: string
  prefix?: string
  key?: string
  after?: string
  limit?: number
  payload: PayloadFormat
  consistency: Consistency
}

interface KeyParams {
  topic: string
  key: string
}

const tags = ['events']
const path = '/topics/:topic/scheduled/:key'

const keyParams = object(
  {
    topic: { type: 'string', description: 'The name of the topic, percent-encoded' },
    key: { type: 'string', description: 'The key of the event, percent-encoded' },
  },
  ['topic', 'key'],
)

const listQuery = object({
  ...selectorProperties,
  key: { type: 'string', description: 'Only the event with this key; needs a topic' },
  after: { type: 'string', description: 'The position of the last event of the previous page' },
  limit: { type: 'integer', minimum: 1, maximum: 10_000 },
  payload: payloadProperty,
  ...consistencyProperties,
})

const waitingSchema = object(
  {
    topic: { type: 'string' },
    key: { type: 'string' },
    at: { type: 'string', format: 'date-time' },
    position: { type: 'string', description: "The 'after' of the next page" },
    unless: conflictingEvents,
    recurrence: object(recurrenceProperties),
    ...eventAttributes,
    payload: { type: 'string' },
    payloadJson: {},
    payloadBase64: { type: 'string' },
  },
  ['topic', 'key', 'at', 'position'],
)

export function waitingRoutes(app: FastifyInstance): void {
  app.get<{ Querystring: ListQuery }>(
    '/scheduled',
    {
      schema: {
        operationId: 'listScheduled',
        summary: 'List scheduled events in the order of their times',
        tags,
        querystring: listQuery,
        response: answers(
          object({
            events: { type: 'array', items: waitingSchema },
            next: { type: 'string', description: "The 'after' of the next page, if there is one" },
          }),
        ),
      },
    },
    async (request, reply) => {
      const { key, after, limit = listPageDefault, payload, consistency } = request.query
      const [log, topics] = [logOf(request), selectorOf(request.query)]
      const events = await log.scheduled(topics, { key, after, limit, consistency })
      // A page of large events is short, so its length does not tell whether it is the last.
      const last = key === undefined ? events.at(-1)?.position : undefined
      const later = last === undefined ? [] : await log.scheduled(topics, { after: last, limit: 1 })
      const next = later.length > 0 ? `,"next":${JSON.stringify(last)}` : ''
      const texts = events.map((event) => waitingJson(event, payload))
      return sendJson(reply, `{"events":[${texts.join(',')}]${next}}`)
    },
  )
  runRoute(app)
  app.delete<{ Params: KeyParams }>(
    path,
    {
      schema: {
        operationId: 'unschedule',
        summary: 'Remove a scheduled event, if there is one',
        tags,
        params: keyParams,
        response: answers(object({})),
      },
    },
    async (request, reply) => {
      await logOf(request).unschedule(request.params.topic, request.params.key)
      return sendJson(reply, '{}')
    },
  )
}

function runRoute(app: FastifyInstance): void {
  const outcome = {
    type: 'string',
    enum: ['appended', 'skipped', 'gone'],
    description:
      "skipped: its 'unless' has prevented the event. gone: no event waits at that position",
  }
  app.post<{ Params: { topic: string }; Body: { position: string } }>(
    '/topics/:topic/run-scheduled',
    {
      schema: {
        operationId: 'runScheduled',
        summary: 'Run a scheduled event now',
        description: 'A repeated request runs nothing more.',
        tags,
        params: topicParams,
        body: object({ position: { type: 'string', description: 'As /scheduled lists it' } }, [
          'position',
        ]),
        response: answers(object({ outcome }, ['outcome'])),
      },
    },
    async (request, reply) => {
      const result = await logOf(request).runScheduled(request.params.topic, request.body.position)
      return sendJson(reply, toJson({ outcome: result }))
    },
  )
}

/** The parser returns the event of the body as a JSON text. */
export function scheduleRoutes(app: FastifyInstance, context: ServerContext): void {
  const spenderOf = takeEntriesBodies(app, context)
  app.put<{ Params: KeyParams; Body: Omit<ScheduleJson, 'topic' | 'key'> }>(
    path,
    {
      schema: {
        operationId: 'schedule',
        summary: 'Schedule an event, or replace a waiting one',
        description:
          'A repeated request schedules the event again, even if the log has appended it meanwhile. ' +
          'To retry safely, schedule with a producer in /append-all.',
        tags,
        params: keyParams,
        body: object(scheduleProperties, ['event']),
        response: answers(object({})),
      },
      config: {
        takesEvents: true,
        neverIgnores: {
          names: conditionNames,
          remedy: "Pass 'unless' in the body, or use POST /v1/append-all",
        },
      },
    },
    async (request, reply) => {
      const { topic, key } = request.params
      const now = context.clock.now()
      const entry = scheduleOfJson({ ...request.body, key }, 'event', now, spenderOf(request))
      await logOf(request).append(topic, [], { schedule: [entry], signal: request.call.gone })
      return sendJson(reply, '{}')
    },
  )
}

function waitingJson(event: WaitingEvent, format: PayloadFormat): string {
  const { topic, key, at, position, unless, recurrence } = event
  return `${toJson({ topic, key, at, position, unless, recurrence }).slice(0, -1)},${contentFields(event, format)}}`
}
