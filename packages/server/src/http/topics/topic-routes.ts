/** Lists, describes, trims and deletes topics, counts their events, and sets their retention. */
import type {
  Consistency,
  HistogramOptions,
  RedactOptions,
  Removal,
  Retention,
  TopicSelector,
  TrimOptions,
} from '@goethe/core'
import {
  isAgeText,
  isTimePosition,
  sentTrimPosition,
  textOfTime,
  timeArgument,
} from '@goethe/core/internal/arguments'
import { listPageDefault } from '@goethe/core/internal/basics'
import { type SentTrimResult, removalNow } from '@goethe/core/internal/removal'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { deletion, removal, selectingOptions } from '../parameters/misplaced-options.js'
import type { ServerContext } from '../../server-context.js'
import { logOf, sendJson } from '../call/call.js'
import { toJson } from '../call/event-json.js'
import {
  parseAge,
  parseBucketWidth,
  parseSize,
  parseTime,
  parseTrimPosition,
} from '../parameters/position.js'
import { oneTopic, selectorOf, topicsOf } from '../read/read-routes.js'
import {
  answers,
  consistencyProperties,
  idSchema,
  object,
  selectorProperties,
  topicParams,
} from '../parameters/schemas.js'
import {
  bucketsSchema,
  deleteBody,
  histogramQuery,
  previewQuery,
  previewSchema,
  redactBody,
  retentionBody,
  retentionSchema,
  topicSchema,
  topicsQuery,
  trimBody,
} from './topic-schemas.js'
import { pollErasure } from '../../store/erasure-poll.js'

interface TopicParams {
  topic: string
}

interface HistogramQuery {
  from?: string
  to?: string
  since?: string
  until?: string
  interval?: string
  timeZone?: string
}

/** Durations and sizes may be texts with units. */
interface RetentionBody {
  ageMs?: number | string | undefined
  bytes?: number | string | undefined
  count?: number | undefined
}

type PreviewQuery = { before?: string; ageMs?: string; bytes?: string; count?: number }

const tags = ['topics']

export function topicRoutes(app: FastifyInstance, context: ServerContext): void {
  listRoutes(app, context)
  removalRoutes(app, context)
}

function listRoutes(app: FastifyInstance, context: ServerContext): void {
  app.get<{
    Querystring: {
      prefix?: string
      after?: string
      trimmedAfter?: string
      deletedAfter?: string
      limit?: number
    }
  }>(
    '/topics',
    {
      schema: {
        operationId: 'listTopics',
        summary: 'List topics in the order of their names',
        tags,
        querystring: topicsQuery,
        response: answers(
          object({
            topics: { type: 'array', items: { type: 'string' } },
            next: { type: 'string', description: "The 'after' of the next page" },
          }),
        ),
      },
    },
    async (request, reply) => {
      const {
        limit = listPageDefault,
        trimmedAfter: trimmed,
        deletedAfter: deleted,
      } = request.query
      const trimmedAfter = trimmed === undefined ? undefined : BigInt(trimmed)
      const deletedAfter = deleted === undefined ? undefined : BigInt(deleted)
      const topics = await logOf(request).topics({
        ...request.query,
        deadLetters: true,
        limit,
        trimmedAfter,
        deletedAfter,
      })
      const next = topics.length === limit ? { next: topics.at(-1) } : {}
      return sendJson(reply, toJson({ topics, ...next }))
    },
  )
  app.get<{ Params: TopicParams; Querystring: { consistency: Consistency } }>(
    '/topics/:topic',
    {
      schema: {
        operationId: 'describeTopic',
        summary: 'Describe a topic',
        tags,
        params: topicParams,
        querystring: object(consistencyProperties),
        response: answers(topicSchema),
      },
    },
    async (request, reply) => {
      const { consistency } = request.query
      const described = await logOf(request).describe(request.params.topic, { consistency })
      return sendJson(reply, toJson(described))
    },
  )
  app.get<{ Params: TopicParams; Querystring: HistogramQuery }>(
    '/topics/:topic/histogram',
    {
      schema: {
        operationId: 'getTopicHistogram',
        summary: 'Count the events of a topic by time',
        tags,
        params: topicParams,
        querystring: histogramQuery,
        response: answers(bucketsSchema),
      },
    },
    async (request, reply) => {
      const options = histogramOptions(request, context)
      const topic = oneTopic(request.params.topic)
      const buckets = await logOf(request).histogram(topic, options)
      return sendJson(reply, toJson({ buckets }))
    },
  )
  app.get<{ Querystring: HistogramQuery & { topic?: string; prefix?: string } }>(
    '/histogram',
    {
      schema: {
        operationId: 'getHistogram',
        summary: 'Count events by time: of all topics, of those with a prefix, or of one',
        tags,
        querystring: object({
          ...selectorProperties,
          ...(histogramQuery['properties'] as Record<string, unknown>),
        }),
        response: answers(bucketsSchema),
      },
    },
    async (request, reply) => {
      const options = histogramOptions(request, context)
      const buckets = await logOf(request).histogram(selectorOf(request.query), options)
      return sendJson(reply, toJson({ buckets }))
    },
  )
}

/**
 * `removal` and `deletion` make a route refuse options that it would otherwise ignore, because the caller would lose
 * more events than it meant to. Their text is the advice in that refusal.
 */
function removalRoutes(app: FastifyInstance, context: ServerContext): void {
  app.put<{ Params: TopicParams; Body: RetentionBody }>(
    '/topics/:topic/retention',
    {
      config: removal(
        'A retention applies at once, and to all events of its topic',
        selectingOptions,
      ),
      schema: {
        operationId: 'setRetention',
        summary: 'Set the retention of a topic',
        tags,
        params: topicParams,
        body: retentionBody,
        response: answers(object({ retention: retentionSchema })),
      },
    },
    async (request, reply) => {
      const retention = retentionOf(request.body)
      await logOf(request).setRetention(request.params.topic, retention)
      return sendJson(reply, toJson({ retention }))
    },
  )
  app.delete<{ Params: TopicParams }>(
    '/topics/:topic/retention',
    {
      schema: {
        operationId: 'deleteRetention',
        summary: 'Remove the retention of a topic, which then keeps all events',
        tags,
        params: topicParams,
        response: answers(object({ retention: { type: 'null' } })),
      },
    },
    async (request, reply) => {
      await logOf(request).setRetention(request.params.topic, null)
      return sendJson(reply, toJson({ retention: null }))
    },
  )
  app.post<{ Params: TopicParams; Body: { before: string; isExpiry?: boolean } }>(
    '/topics/:topic/trim',
    {
      config: removal("A trim takes only 'before', in the body"),
      schema: {
        operationId: 'trim',
        summary: 'Remove the events before a position',
        tags,
        params: topicParams,
        body: trimBody,
        response: answers(
          object({
            count: { type: 'integer' },
            throughSequence: { type: 'integer' },
            heldBy: { type: 'string' },
            oldestLeft: {
              type: ['string', 'null'],
              format: 'date-time',
              description:
                'After a trim by time: the earliest time among the older events that stay behind a younger one, or null',
            },
          }),
        ),
      },
    },
    async (request, reply) => {
      const { before, isExpiry } = request.body
      const options = {
        ...(await trimOptionsOf(request, before, context)),
        ...(isExpiry && { isExpiry }),
      }
      const isTime = isTimePosition(options.before)
      const { lacksOldestLeft, ...result }: SentTrimResult = await logOf(request).trim(
        request.params.topic,
        options,
      )
      // After a trim by time, null means that no older event is left. The field is missing if a leader of release 0.14
      // has trimmed, which does not look for such events.
      const none = isTime && !lacksOldestLeft ? null : undefined
      return sendJson(reply, toJson({ ...result, oldestLeft: result.oldestLeft ?? none }))
    },
  )
  app.get<{ Params: TopicParams; Querystring: PreviewQuery }>(
    '/topics/:topic/removal-preview',
    {
      schema: {
        operationId: 'previewRemoval',
        summary: 'Tell what a trim or a retention would remove',
        tags,
        params: topicParams,
        querystring: previewQuery,
        response: answers(previewSchema),
      },
    },
    async (request, reply) => {
      const { before, ageMs, bytes, count } = request.query
      const limits = { ageMs: numberOrText(ageMs), bytes: numberOrText(bytes), count }
      const removal = {
        ...(before !== undefined && (await trimOptionsOf(request, before, context))),
        ...((ageMs ?? bytes ?? count) !== undefined && { retention: retentionOf(limits) }),
      }
      const preview = await logOf(request).previewRemoval(request.params.topic, removal as Removal)
      return sendJson(reply.header('cache-control', 'no-store'), toJson(preview))
    },
  )
  app.post<{ Body: RedactOptions & { topics: TopicSelector } }>(
    '/redact',
    {
      config: removal(
        "A redaction takes 'match', 'since', 'until', 'keepTags' and 'dryRun' in the body",
      ),
      schema: {
        operationId: 'redact',
        summary: 'Replace the content of events by a mark that says when and why',
        tags,
        body: redactBody,
        response: answers(
          object({
            count: { type: 'integer' },
            warnings: { type: 'array', items: { type: 'string' } },
          }),
        ),
      },
    },
    async (request, reply) => {
      const { topics, ...options } = request.body
      let warnings: string[] | undefined
      const onWarning = (text: string): void => void (warnings ??= []).push(text)
      const { count } = await logOf(request).redact(topics, { ...options, onWarning })
      return sendJson(reply, toJson({ count, warnings }))
    },
  )
  app.get<{
    Querystring: {
      at?: string
      includes?: string
      now?: boolean
      topic?: string[]
      prefix?: string
    }
  }>(
    '/history',
    {
      schema: {
        operationId: 'getHistory',
        summary: 'Name the point at which the log stands, and compare an earlier one',
        tags,
        querystring: object({
          at: { ...idSchema, description: 'Asks for the point of this event' },
          includes: { type: 'string', description: 'A point from an earlier answer' },
          now: { type: 'boolean', description: 'Asks for the time of the log' },
          topic: {
            type: 'array',
            items: { type: 'string' },
            description: 'Asks for the removals of these topics',
          },
          prefix: selectorProperties.prefix,
        }),
        response: answers(
          object({
            point: { type: 'string' },
            includes: { type: 'boolean' },
            removals: { type: 'string' },
            nowMs: { type: 'integer' },
          }),
        ),
      },
    },
    async (request, reply) => {
      const { at, includes, now, topic, prefix } = request.query
      const of = (topic ?? prefix) === undefined ? undefined : topicsOf(request.query)
      const options = { at: at === undefined ? undefined : BigInt(at), includes, of, now }
      const answer = await logOf(request).history(options)
      return sendJson(reply.header('cache-control', 'no-store'), toJson(answer))
    },
  )
  app.get<{ Querystring: { upTo?: string } }>(
    '/erasure',
    {
      schema: {
        operationId: 'waitForErasure',
        summary: 'Wait up to a second until redacted and deleted events have left the files',
        tags,
        querystring: object({
          upTo: {
            ...idSchema,
            description: 'From the answer before, to leave out erasures that began since',
          },
        }),
        response: answers(object({ erased: { type: 'boolean' }, upTo: idSchema })),
      },
    },
    async (request, reply) => {
      const answer = await pollErasure(logOf(request), BigInt(request.query.upTo ?? 0))
      return sendJson(reply.header('cache-control', 'no-store'), toJson(answer))
    },
  )
  app.delete<{ Params: TopicParams }>(
    '/topics/:topic',
    {
      config: deletion(
        'DELETE removes the whole topic, and takes no options. For conditions, use POST /v1/topics/{topic}/delete. To remove less, use POST /v1/topics/{topic}/trim or POST /v1/redact',
      ),
      schema: {
        operationId: 'deleteTopic',
        summary: 'Remove a topic with its events, cursors and settings',
        tags,
        params: topicParams,
        response: answers(object({ deleted: { type: 'string' } })),
      },
    },
    async (request, reply) => {
      await logOf(request).deleteTopic(request.params.topic)
      return sendJson(reply, toJson({ deleted: request.params.topic }))
    },
  )
  // Conditions have a route of their own, so that the topic stays if they get lost on the way.
  app.post<{ Params: TopicParams; Body: { lastId?: string; ifUnused?: boolean } }>(
    '/topics/:topic/delete',
    {
      config: deletion("A deletion takes only 'lastId' and 'ifUnused', in the body"),
      schema: {
        operationId: 'deleteTopicIf',
        summary: 'Remove a topic if it has no newer event, or if it is unused',
        tags,
        params: topicParams,
        body: deleteBody,
        response: answers(object({ deleted: { type: 'string' } })),
      },
    },
    async (request, reply) => {
      const { lastId, ifUnused } = request.body
      const options = { ifUnused, ...(lastId !== undefined && { lastId: BigInt(lastId) }) }
      await logOf(request).deleteTopic(request.params.topic, options)
      return sendJson(reply, toJson({ deleted: request.params.topic }))
    },
  )
}

async function trimOptionsOf(
  request: FastifyRequest,
  before: string,
  { clock }: ServerContext,
): Promise<TrimOptions> {
  const text = sentTrimPosition(before)
  // An age counts from the time that the log trusts, so that a clock that has jumped ahead removes no young events.
  const now = isAgeText(text) ? await removalNow(logOf(request), clock.now()) : clock.now()
  const first = parseTrimPosition('before', text, now)
  const isTime = typeof first === 'bigint' && isTimePosition(text)
  // As text, a time cannot be taken for an id. With `true`, it stands for its whole millisecond.
  return { before: isTime ? textOfTime(first, true) : first }
}

function numberOrText(text: string | undefined): number | string | undefined {
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : text
}

function retentionOf({ ageMs, bytes, ...rest }: RetentionBody): Retention {
  return {
    ...(ageMs !== undefined && {
      ageMs: typeof ageMs === 'string' ? parseAge('ageMs', ageMs) : ageMs,
    }),
    ...(bytes !== undefined && {
      bytes: typeof bytes === 'string' ? parseSize('bytes', bytes) : bytes,
    }),
    ...rest,
  }
}

function histogramOptions(
  { query }: FastifyRequest<{ Querystring: HistogramQuery }>,
  { clock }: ServerContext,
): HistogramOptions {
  const now = clock.now()
  const { from, to, since, until, interval, timeZone } = query
  return {
    from: from === undefined ? undefined : timeArgument(parseTime('from', from, now)),
    to: to === undefined ? undefined : timeArgument(parseTime('to', to, now)),
    since: since === undefined ? undefined : parseTime('since', since, now),
    until: until === undefined ? undefined : parseTime('until', until, now),
    timeZone,
    interval: interval === undefined ? undefined : parseBucketWidth('interval', interval),
  }
}
