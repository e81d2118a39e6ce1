/** The list of projections, and the reports that it is made of. */
import type { EventQuery, ProjectionReport, ProjectionState, ReadTopics } from '@goethe/core'
import { projectionStates } from '@goethe/core/internal/arguments'
import type { FastifyInstance } from 'fastify'
import { logOf, sendJson } from '../call/call.js'
import { toJson } from '../call/event-json.js'
import { answers, count, idSchema, object, queryItem } from '../parameters/schemas.js'

interface ReportJson {
  version: number
  lastId?: string
  state: ProjectionState
  match?: EventQuery
  instance?: ProjectionReport['instance']
  error?: {
    message: string
    attempts: number
    event?: { topic: string; id: string; sequence: number }
  }
}

const tags = ['projections']
const text = { type: 'string' }
const time = { type: 'string', format: 'date-time' }

const identity = {
  name: text,
  topics: {
    ...object({ prefix: text }, ['prefix']),
    type: ['string', 'object', 'array'],
    items: text,
    description: 'A topic, a list of topics, * for all, or {"prefix": "order-"}',
  },
}

const progress = {
  version: { type: 'integer', minimum: 1 },
  lastId: { ...idSchema, description: 'The last applied event; 0 before the first' },
  state: { type: 'string', enum: projectionStates },
}

const failure = {
  message: text,
  attempts: count,
  event: object({ topic: text, id: idSchema, sequence: count }, ['topic', 'id', 'sequence']),
}

const projectionSchema = object({
  ...identity,
  ...progress,
  isRunning: {
    type: 'boolean',
    description: 'Whether any instance runs. Missing if the log cannot tell',
  },
  lag: count,
  isLagPartial: { type: 'boolean', description: 'True if the lag may be larger' },
  lagMs: count,
  updatedAt: time,
  lastError: object({ ...failure, at: time }),
})

const reportSchema = {
  ...object(
    {
      ...progress,
      match: { type: 'array', items: queryItem },
      error: object(failure, ['message', 'attempts']),
      instance: object(
        {
          id: text,
          isRunning: { type: 'boolean', description: 'True counts for 35 seconds' },
          isHeartbeat: { type: 'boolean', description: 'If true, the log stores nothing' },
        },
        ['id', 'isRunning'],
      ),
    },
    ['version', 'state'],
  ),
  description: 'Without it, the projection leaves the list',
}

export function projectionRoutes(app: FastifyInstance): void {
  app.get(
    '/projections',
    {
      schema: {
        operationId: 'listProjections',
        summary: 'List the projections with their lag and their last error',
        tags,
        response: answers(object({ projections: { type: 'array', items: projectionSchema } })),
      },
    },
    async (request, reply) => {
      return sendJson(reply, toJson({ projections: await logOf(request).projections() }))
    },
  )
  app.post<{ Body: { topics: ReadTopics; name: string; report?: ReportJson } }>(
    '/projections/report',
    {
      schema: {
        operationId: 'reportProjection',
        summary: 'Note how a projection stands, or remove it from the list',
        tags,
        body: object({ ...identity, report: reportSchema }, ['topics', 'name']),
        response: answers(object({ name: text })),
      },
    },
    async (request, reply) => {
      const { topics, name, report } = request.body
      await logOf(request).reportProjection(topics, name, report ? reportOf(report) : null)
      return sendJson(reply, toJson({ name }))
    },
  )
}

function reportOf({ lastId, error, ...others }: ReportJson): ProjectionReport {
  const event = error?.event && { ...error.event, id: BigInt(error.event.id) }
  return {
    ...others,
    lastId: lastId === undefined ? undefined : BigInt(lastId),
    error: error && { ...error, event },
  }
}
