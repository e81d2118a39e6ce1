/**
 * Consumers for programs that speak only HTTP. A program takes events, each with a token, and says by
 * the token what became of it. It keeps no connection: if it goes away, others get its events after
 * the acknowledgement timeout.
 *
 * `instance` names a worker of one program. Such a worker numbers its takes (`number`), so that the server can ignore a
 * delayed one, and names the last token that it has `received`, so that the events of a lost response go back. `busy`
 * has the values of `orderBy` or `limitEach` for which it still runs handlers, and `running` has their tokens. A route
 * with `takesKeys` may have these lists in its body.
 */
import { type ConsumerOptions, GoetheError, type TopicSelector, isGoetheError } from '@goethe/core'
import { checkCursorTopics } from '@goethe/core/internal/arguments'
import { withServerDefaults } from '@goethe/core/internal/consumer'
import { FutureStarts } from '@goethe/core/internal/cursor'
import { type OptionQuery, optionsFromQuery } from '@goethe/protocol/consumer-options'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { LocalPolledWorkers } from '../../consume/local-polled-workers.js'
import type { Busy, DeliveryAction, PolledWorker, PolledWorkers } from '../../served-workers.js'
import type { ServerContext } from '../../server-context.js'
import type { ServedConsumer } from '../../store/served-log.js'
import { endOf } from '../call/call-end.js'
import { becomeStream, logOf, sendJson } from '../call/call.js'
import { type PayloadFormat, eventJson, toJson } from '../call/event-json.js'
import { matchOf } from '../parameters/match.js'
import { parseCursorStart } from '../parameters/position.js'
import { countRead, oneTopic, selectorOf } from '../read/read-routes.js'
import { answers, consumerParams, object, selectorProperties } from '../parameters/schemas.js'
import {
  busyBody,
  consumerParam,
  deliveriesSchema,
  idleProperties,
  idleSchema,
  leaveBody,
  nackBody,
  postponeBody,
  settledSchema,
  takeProperties,
  tokensBody,
} from './consumer-schemas.js'
import { stoppingError } from '../call/stopping.js'
import { pollIdle } from '../../consume/idle-poll.js'
import { earlyTake } from './early-take.js'

interface TakeQuery extends OptionQuery {
  max: number
  waitMs: number
  match?: string
  type?: string[]
  tag?: string[]
  from?: string
  instance?: string
  received?: string
  number?: number
  payload: PayloadFormat
}

type DeliveriesBody = Omit<DeliveryAction, 'action'> & { tokens: string[] }

type TakeRequest = FastifyRequest<{ Params: { consumer: string }; Querystring: TakeQuery }>

type Workers = PolledWorkers<ServedConsumer>

const tags = ['consumers']

export function consumerRoutes(app: FastifyInstance, context: ServerContext): void {
  const workers = context.database?.polledWorkers ?? localWorkers(app, context)
  takeRoutes(app, context, workers)
  busyRoute(app, context, workers)
  cancelRoute(app, context, workers)
  deliveryRoutes(app, workers)
  idleRoute(app, context)
}

function localWorkers(app: FastifyInstance, context: ServerContext): Workers {
  const workers = new LocalPolledWorkers(context)
  // A stopping server takes no ack, so no timeout may run while it waits for other requests.
  app.addHook('preClose', async () => void workers.close())
  app.addHook('onClose', () => workers.close())
  return workers
}

function takeRoutes(app: FastifyInstance, context: ServerContext, workers: Workers): void {
  const starts = new FutureStarts(context.clock)
  app.post<{ Params: { topic: string; consumer: string }; Querystring: TakeQuery }>(
    '/topics/:topic/consumers/:consumer/take',
    {
      config: { takesKeys: true },
      schema: {
        operationId: 'takeFromTopic',
        summary: 'Take the next events of a topic as a consumer; others do not get them meanwhile',
        tags,
        params: consumerParams,
        querystring: object(takeProperties),
        response: answers(deliveriesSchema),
      },
    },
    (request, reply) => {
      return take(context, workers, starts, request, reply, oneTopic(request.params.topic))
    },
  )
  app.post<{
    Params: { consumer: string }
    Querystring: TakeQuery & { topic?: string; prefix?: string }
  }>(
    '/consumers/:consumer/take',
    {
      config: { takesKeys: true },
      schema: {
        operationId: 'take',
        summary: 'Take the next events of all topics, or of those with a prefix, as a consumer',
        tags,
        params: consumerParam,
        querystring: object({ ...selectorProperties, ...takeProperties }),
        response: answers(deliveriesSchema),
      },
    },
    (request, reply) => take(context, workers, starts, request, reply, selectorOf(request.query)),
  )
}

function busyRoute(app: FastifyInstance, context: ServerContext, workers: Workers): void {
  app.post<{
    Params: { consumer: string }
    Querystring: TakeQuery & { topic?: string; prefix?: string }
    Body: { busy: string[]; running?: string[] }
  }>(
    '/consumers/:consumer/busy',
    {
      config: { takesKeys: true },
      schema: {
        operationId: 'reportBusy',
        summary: 'Say what a worker still handles, so that a restart keeps its order and its limit',
        tags,
        params: consumerParam,
        querystring: object({ ...selectorProperties, ...takeProperties }, ['instance']),
        body: busyBody,
        response: answers(object({})),
      },
    },
    async (request, reply) => {
      // Only the leader has the consumers.
      const refusal = context.refusal()
      if (refusal !== undefined) throw refusal
      const { query, body } = request
      if ((query.orderBy ?? query.limitName ?? query.limitEachBy) === undefined) {
        throw new GoetheError(
          'GOETHE_INVALID_ARGUMENT',
          "The query must have 'orderBy', 'limitName' or 'limitEachBy'",
        )
      }
      workers.attend(workerOf(context, request, selectorOf(query)), body)
      return sendJson(reply, '{}')
    },
  )
}

function cancelRoute(app: FastifyInstance, context: ServerContext, workers: Workers): void {
  app.post<{
    Params: { consumer: string }
    Querystring: TakeQuery & { topic?: string; prefix?: string; received: string; number: number }
  }>(
    '/consumers/:consumer/cancel',
    {
      schema: {
        operationId: 'cancelTake',
        summary: 'Give up on a take of a worker: the events of its lost answer count no attempt',
        tags,
        params: consumerParam,
        querystring: object({ ...selectorProperties, ...takeProperties }, [
          'instance',
          'received',
          'number',
        ]),
        response: answers(object({})),
      },
    },
    async (request, reply) => {
      // Only the leader has the consumers.
      const refusal = context.refusal()
      if (refusal !== undefined) throw refusal
      const { query } = request
      await workers.cancel(
        workerOf(context, request, selectorOf(query)),
        query.number,
        query.received,
      )
      return sendJson(reply, '{}')
    },
  )
}

function idleRoute(app: FastifyInstance, { clock, logger }: ServerContext): void {
  app.post<{
    Params: { consumer: string }
    Querystring: TakeQuery & { topic?: string; prefix?: string; waitForRetries: boolean }
  }>(
    '/consumers/:consumer/idle',
    {
      schema: {
        operationId: 'waitUntilIdle',
        summary: 'Wait up to a second until a consumer has nothing to do',
        tags,
        params: consumerParam,
        querystring: object({ ...selectorProperties, ...idleProperties }),
        response: answers(idleSchema),
      },
    },
    async (request, reply) => {
      const { query, params } = request
      const name = { topics: selectorOf(query), consumer: params.consumer }
      // The log gives some warnings only once, and the caller may have gone by then.
      const onWarning = (message: string): void =>
        logger.warn(
          { topic: checkCursorTopics(name.topics).name, consumer: name.consumer },
          message,
        )
      const options = { ...optionsOf(query, clock.now()), onWarning }
      const { idle, warnings } = await pollIdle(logOf(request), name, options, query.waitForRetries)
      return sendJson(reply, toJson({ idle, ...(warnings.length > 0 && { warnings }) }))
    },
  )
}

function deliveryRoutes(app: FastifyInstance, workers: Workers): void {
  const route = (action: DeliveryAction['action'], summary: string, body: object): void => {
    app.post<{ Body: DeliveriesBody }>(
      `/deliveries/${action}`,
      {
        schema: {
          operationId: `${action}Deliveries`,
          summary,
          tags,
          body,
          response: answers(settledSchema),
        },
      },
      async (request, reply) => {
        const { tokens, ...details } = request.body
        const expired = await workers.act(request.call.identity!, tokens, { ...details, action })
        const count = new Set(tokens).size - expired.length
        return sendJson(reply, toJson({ count, expired }))
      },
    )
  }
  route('ack', 'Acknowledge events', tokensBody)
  route('nack', 'Reject events: they are delivered again, or become dead letters', nackBody)
  route('postpone', 'Give events back for later: the attempt does not count', postponeBody)
  route(
    'check',
    'Say that the program handles these events, and learn which deliveries are lost',
    tokensBody,
  )
  route('extend', 'Restart the timeout of deliveries', tokensBody)
  route(
    'release',
    'Give back events that the program did not begin: the attempt does not count',
    tokensBody,
  )
  app.post<{ Body: { instance: string; begun?: string[] }; Querystring: { received?: string } }>(
    '/deliveries/leave',
    {
      schema: {
        operationId: 'leaveConsumer',
        summary: 'End a worker of a consumer: others get the events that it still has',
        tags,
        querystring: object({ received: takeProperties.received }),
        body: leaveBody,
        response: answers(object({ left: { type: 'string' } })),
      },
    },
    async (request, reply) => {
      const { instance, begun = [] } = request.body
      await workers.leave(request.call.identity!, instance, begun, request.query.received)
      return sendJson(reply, toJson({ left: instance }))
    },
  )
}

async function take(
  context: ServerContext,
  workers: Workers,
  starts: FutureStarts,
  request: TakeRequest,
  reply: FastifyReply,
  topics: TopicSelector,
): Promise<FastifyReply> {
  const { call, query } = request
  const { max, number, received } = query
  const startsAll = flagOf(request.body, 'startsAll')
  const prefetches = flagOf(request.body, 'prefetches')
  const readBusy = (): Busy => ({
    busy: textsOf(request.body, 'busy'),
    running: textsOf(request.body, 'running'),
  })
  // Not every store reads these lists, but each must refuse wrong ones.
  readBusy()
  // A connection without any traffic would be closed after `idleMs`.
  const waitMs = Math.min(query.waitMs, context.config.keepalive.idleMs / 2)
  const beginWait = (): AbortSignal => {
    // Frees the body, because the wait does not need it, and it counts against the limit of bytes in flight.
    request.body = undefined
    call.releaseSoFar()
    becomeStream(request, context)
    return endOf(request, context)
  }
  const worker = workerOf(context, request, topics)
  // A new consumer whose `from` is in the future only waits, and gets an empty response.
  const early = earlyTake({ log: logOf(request), starts }, worker, waitMs, beginWait)
  const answer = early && (await early)
  if (answer !== undefined) return sendJson(reply, toJson(answer))
  const { warnings, giveBack, ...taken } = await workers
    .take(worker, {
      max,
      startsAll,
      prefetches,
      waitMs,
      number,
      received,
      readBusy,
      beginWait,
    })
    .catch((error: unknown) => {
      throw context.stopping.aborted ? stoppingError() : reasonOf(error)
    })
  if (call.gone.aborted) giveBack?.()
  else if (giveBack) call.gone.addEventListener('abort', giveBack, { once: true })
  countRead(
    context,
    taken.deliveries.map(({ event }) => event),
  )
  const deliveries = taken.deliveries.map(
    ({ token, attempt, event, mustExtend }) =>
      `{"token":"${token}","attempt":${attempt},${mustExtend ? '"mustExtend":true,' : ''}"event":${eventJson(event, query.payload)}}`,
  )
  const more = warnings.length === 0 ? '' : `,"warnings":${JSON.stringify(warnings)}`
  const advice = taken.mayPrefetch === true ? ',"mayPrefetch":true' : ''
  return sendJson(reply, `{"deliveries":[${deliveries.join(',')}]${more}${advice}}`)
}

/** `take` may have the body of `busy`. That body is optional and has no schema, so this checks its fields. */
function textsOf(body: unknown, field: 'busy' | 'running'): string[] {
  const texts = (body as Record<string, unknown> | null | undefined)?.[field] ?? []
  if (Array.isArray(texts) && texts.every((text) => typeof text === 'string')) return texts
  const items = field === 'busy' ? 'topics or tags' : 'tokens'
  throw new GoetheError('GOETHE_INVALID_ARGUMENT', `'${field}' must be a list of ${items}`)
}

/** These options of `Take` are in the body, where a server that does not know one may safely ignore it. */
function flagOf(body: unknown, name: 'startsAll' | 'prefetches'): boolean {
  const flag = (body as Record<string, unknown> | null | undefined)?.[name] ?? false
  if (typeof flag === 'boolean') return flag
  throw new GoetheError('GOETHE_INVALID_ARGUMENT', `'${name}' must be true or false`)
}

function workerOf(
  { clock, logger }: ServerContext,
  request: TakeRequest,
  topics: TopicSelector,
): PolledWorker<ServedConsumer> {
  const topic = checkCursorTopics(topics).name
  const { consumer: name } = request.params
  const { type: types, tag, match, from, instance } = request.query
  const options: ConsumerOptions = {
    // Programs limit what they take, and all with the same options share the instance.
    maxInFlight: 10_000,
    ...optionsOf(request.query, clock.now()),
    onWarning: (message) => logger.warn({ topic, consumer: name }, message),
  }
  return {
    caller: request.call.identity!,
    topic,
    consumer: name,
    options,
    key: JSON.stringify([types, tag, match, from, optionsFromQuery(request.query)]),
    name: instance,
    open: (onWarning) => logOf(request).consumer(topics, name, { ...options, onWarning }),
    check: () => void logOf(request).consumer(topics, name, { ...options, hold: undefined }),
  }
}

function optionsOf(query: TakeQuery, now: bigint): ConsumerOptions {
  const options = withServerDefaults(optionsFromQuery(query))
  if (options.limit !== undefined && query.limitName === undefined)
    throw new GoetheError('GOETHE_INVALID_ARGUMENT', "A limit must have a 'limitName'")
  if (options.limitEach !== undefined && query.limitEachBy === undefined)
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      "A limit for each value must have 'limitEachBy'",
    )
  const from = query.from === undefined ? undefined : startOf(query.from, now)
  return { from, match: matchOf(query), ...options }
}

function startOf(text: string, now: bigint): ConsumerOptions['from'] {
  const position = parseCursorStart('from', text, now)
  if (typeof position !== 'object' || !('cursor' in position)) return position
  throw new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    "'from' cannot be another cursor; use an id or a time",
  )
}

/** If a wait was aborted because the caller's credentials or permissions have ended, the caller gets that reason. */
function reasonOf(error: unknown): unknown {
  const isEnded = isGoetheError(error, 'GOETHE_ABORTED') && isGoetheError(error.cause)
  return isEnded ? error.cause : error
}
