/** Reads events as JSON pages, JSON lines or server-sent events. */
import { Readable } from 'node:stream'
import {
  GoetheError,
  type LogEvent,
  type ReadOptions,
  type ReadTopics,
  type TopicSelector,
} from '@goethe/core'
import { isWholeLog } from '@goethe/core/internal/arguments'
import { abortedError } from '@goethe/core/internal/basics'
import { logOrderKey } from '@goethe/core/internal/read'
import { isPeriod } from '@goethe/core/internal/time'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { endAtStart, followsFromMovingStart, idBeforeFollower } from '../../store/follower-start.js'
import { continuityOf } from '../../store/read-continuity.js'
import type { ServerContext } from '../../server-context.js'
import { noteFailedStream } from '../call/answer-errors.js'
import { becomeStream, logOf } from '../call/call.js'
import { endOf } from '../call/call-end.js'
import { eventFeed, oneAhead } from './event-feed.js'
import type { PayloadFormat } from '../call/event-json.js'
import { sendPage } from './event-page.js'
import { checkLowStart } from './low-start.js'
import { cloudEventsPage, jsonPage } from './page-format.js'
import { type ReadParameters, exactRead, hasMovingStart } from './read-options.js'
import { matchOf } from '../parameters/match.js'
import { object, topicParams } from '../parameters/schemas.js'
import {
  deadLettersProperty,
  readAnswers,
  readProperties,
  ticketProperty,
  topicsProperties,
} from './read-schemas.js'
import { type Warnings, warnCaller } from '../call/answer-warning.js'
import { closingId, isFinished } from './finished-streams.js'

interface ReadQuery extends ReadParameters {
  point?: string
  checkCursor?: string
  payload: PayloadFormat
  topic?: string[]
  prefix?: string
}

export function readRoutes(app: FastifyInstance, context: ServerContext): void {
  app.get<{ Params: { topic: string }; Querystring: ReadQuery }>(
    '/topics/:topic/events',
    {
      config: { acceptsTicket: true },
      schema: {
        operationId: 'readTopic',
        summary: 'Read a topic',
        tags: ['events'],
        params: topicParams,
        querystring: object({ ...readProperties, ...ticketProperty }),
        ...readAnswers,
      },
    },
    (request, reply) => read(context, request, reply, oneTopic(request.params.topic)),
  )
  app.get<{ Querystring: ReadQuery }>(
    '/events',
    {
      config: { acceptsTicket: true },
      schema: {
        operationId: 'read',
        summary: 'Read all topics, those with a prefix, or some, in the order of the log',
        tags: ['events'],
        querystring: object({
          ...topicsProperties,
          ...deadLettersProperty,
          ...readProperties,
          ...ticketProperty,
        }),
        ...readAnswers,
      },
    },
    (request, reply) => read(context, request, reply, topicsOf(request.query)),
  )
}

export function topicsOf({ topic = [], prefix }: Pick<ReadQuery, 'topic' | 'prefix'>): ReadTopics {
  const first = selectorOf({ topic: topic[0], prefix })
  return topic.length > 1 ? topic : first
}

/** Returns the topics that a query selects: one, those with a prefix, or all. */
export function selectorOf({
  topic,
  prefix,
}: {
  topic?: string | undefined
  prefix?: string | undefined
}): TopicSelector {
  if (topic !== undefined && prefix !== undefined) {
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      "'topic' and 'prefix' cannot be combined; pass one of them",
    )
  }
  if (topic !== undefined) return oneTopic(topic)
  return prefix === undefined || prefix === '' ? '*' : { prefix }
}

/** Refuses '*', which would select all topics. Other paths do that. */
export function oneTopic(topic: string): string {
  if (topic !== '*') return topic
  throw new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    "A topic cannot have the name '*'; to read all topics, use /v1/events",
  )
}

async function read(
  context: ServerContext,
  request: FastifyRequest<{ Querystring: ReadQuery }>,
  reply: FastifyReply,
  topics: ReadTopics,
): Promise<FastifyReply> {
  const query = { ...request.query }
  if (isWholeLog(topics) && matchOf(query) === undefined) query.deadLetters ??= true
  const format = formatOf(request)
  const lastEventId = request.headers['last-event-id'] as string | undefined
  const stream = format === 'sse' ? { lastEventId } : undefined
  let warned: Warnings = {}
  const onWarning = (text: string): void => void (warned = warnCaller(reply, text))
  const { options, range, idSuffix, nextSuffix } = exactRead(query, stream, context.clock, {
    scope: request,
    onWarning,
  })
  const log = logOf(request)
  // If another writer can replace this log's, the log may lack events that the client has seen. This checks that the
  // client's `point` is in the log's history. It is undefined where that cannot happen.
  const continuity = continuityOf(log, context, {
    topics,
    options: { ...options, signal: request.call.gone },
    point: query.point,
  })
  if (continuity !== undefined) await continuity.check()
  if (format === 'json' || format === 'cloudevents') {
    const page = format === 'json' ? jsonPage(query.payload, warned) : cloudEventsPage
    return sendPage(context, request, reply, {
      topics,
      options,
      nextSuffix,
      continuity,
      format: page,
      checkCursor: query.checkCursor,
    })
  }
  // A browser reconnects after every end of a stream, until it gets the status 204.
  const isReconnection = Boolean(stream?.lastEventId)
  if (
    isReconnection &&
    (await isFinished(log, topics, { ...options, signal: request.call.gone }, range))
  )
    return reply.code(204).header('cache-control', 'no-store').send()
  const ending = new AbortController()
  const signal = endOf(request, context, ending)
  const { consistency, ...rest } = options
  let reader = log.read(topics, { ...rest, signal })
  // Must come before the first bytes, because the status of the response is sent with them.
  if (consistency === 'linearizable') await log.confirm()
  // Other servers on a database move the end without this one's knowledge.
  else if (context.database !== undefined && needsEnd(options, format)) await log.confirm()
  // A very low id may be a time in the wrong unit. The stream would learn that only after the status 200.
  await checkLowStart(log, topics, range.from)
  // The framework would read the whole feed, only to discard it.
  if (request.method === 'HEAD') return sendFeed(reply, format, Readable.from([]))
  const lastId = await endAtStart(log, context, options)
  let beginsAfter: bigint | undefined
  // Such a start depends on where the log ends now. The stream gets a fixed id, so that a reconnect loses nothing.
  if (followsFromMovingStart(options)) {
    beginsAfter = await idBeforeFollower(log, context.clock, topics, { ...options, signal })
    reader = log.read(topics, { ...rest, from: { after: beginsAfter }, signal })
  } else if (options.follow === true) {
    beginsAfter = idBefore(hasMovingStart(query) && !isReconnection ? range.from : options.from)
  }
  const { call } = request
  if (call.gone.aborted) throw abortedError(call.gone)
  becomeStream(request, context)
  if (options.follow === true) {
    call.releaseAtEnd(context.admission.tail(topics))
    call.releaseAtEnd(context.metrics.tail('http'))
  }
  if (continuity !== undefined) call.releaseAtEnd(continuity.watch((error) => ending.abort(error)))
  const feed = eventFeed(reader.batches(), {
    format,
    beginsAfter,
    lastId,
    idSuffix,
    closingId: format === 'sse' ? closingId(log, options, range, context.clock.now()) : undefined,
    isInTimeOrder: isPeriod(options) && options[logOrderKey] !== true,
    continuity,
    payload: query.payload,
    clock: context.clock,
    heartbeatMs: options.follow === true ? context.config.keepalive.timeMs : undefined,
    stopping: context.stopping,
    onRead: (events) => {
      countRead(context, events)
    },
    onError: (error) => {
      noteFailedStream(context, request, error)
    },
  })
  return sendFeed(reply, format, Readable.from(feed, oneAhead))
}

/** Whether the response depends on the last id of the log, as its start or as its `closingId`. */
function needsEnd(options: ReadOptions, format: ReadFormat): boolean {
  const { from, until } = options
  return (
    from === 'end' ||
    followsFromMovingStart(options) ||
    (format === 'sse' && from !== undefined && until !== undefined)
  )
}

function sendFeed(reply: FastifyReply, format: 'sse' | 'ndjson', feed: Readable): FastifyReply {
  const type = format === 'sse' ? 'text/event-stream' : 'application/x-ndjson'
  void reply.header('cache-control', 'no-store').header('x-accel-buffering', 'no')
  return reply.type(`${type}; charset=utf-8`).send(feed)
}

/** The id after which a followed stream begins. When the client reconnects, a relative time would mean a later time. */
function idBefore(from: ReadOptions['from']): bigint | undefined {
  if (typeof from !== 'bigint') return undefined
  return from > 0n ? from - 1n : 0n
}

type ReadFormat = 'json' | 'cloudevents' | 'ndjson' | 'sse'

/** Returns the response format that the client accepts. A read that follows is always a stream. */
function formatOf(request: FastifyRequest<{ Querystring: ReadQuery }>): ReadFormat {
  if (accepts(request, 'application/x-ndjson')) return 'ndjson'
  const follows = request.query.follow === true
  if (accepts(request, cloudEventsPage.mediaType)) {
    if (!follows) return 'cloudevents'
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      "'follow' cannot be combined with a batch of CloudEvents; read the next batch instead, from " +
        "after:<the last event's goetheid>",
    )
  }
  return follows || accepts(request, 'text/event-stream') ? 'sse' : 'json'
}

export function accepts({ headers }: Pick<FastifyRequest, 'headers'>, mediaType: string): boolean {
  return headers.accept?.includes(mediaType) === true
}

export function countRead({ metrics }: ServerContext, events: readonly LogEvent[]): void {
  const bytes = events.reduce((sum, { payload }) => sum + payload.length, 0)
  metrics.read('http', events.length, bytes)
}
