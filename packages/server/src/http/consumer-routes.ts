/**
 * Consumers for programs that speak only HTTP. A program takes events, each with a token, and says by
 * the token what became of it. It keeps no connection: if it goes away, others get its events after
 * the acknowledgement timeout.
 */
import { type ConsumerOptions, GoetheError, type TopicSelector, isGoetheError } from '@goethe/core'
import { checkCursorTopics } from '@goethe/core/contract'
import { reportedError } from '@goethe/core/internal'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { PolledConsumer, Taken } from '../consume/polled-consumer.js'
import { PolledConsumers } from '../consume/polled-consumers.js'
import { workersOf } from '../consume/worker-registry.js'
import type { Identity } from '../identity.js'
import type { ServerContext } from '../server-context.js'
import { endOf } from './call-end.js'
import { becomeStream, logOf, sendJson } from './call.js'
import { type PayloadFormat, eventJson, toJson } from './event-json.js'
import { matchOf } from './match.js'
import { parsePosition } from './position.js'
import { countRead, oneTopic, selectorOf } from './read-routes.js'
import { answers, consumerParams, object, selectorProperties } from './schemas.js'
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
import { stoppingError } from './stopping.js'
import { pollIdle } from '../consume/idle-poll.js'

interface TakeQuery {
  max: number
  waitMs: number
  match?: string
  type?: string[]
  tag?: string[]
  orderBy?: string
  from?: string
  inheritProgress?: boolean
  ackTimeoutMs?: number
  retryDelayMs?: number
  retryDelayMsMax?: number
  delayFirstRetry?: boolean
  limitName?: string
  limitConcurrency?: number
  limitCount?: number
  limitPerMs?: number
  priority?: number
  maxAttempts?: number
  deadLetter?: string
  instance?: string
  received?: string
  number?: number
  maxInFlight?: number
  payload: PayloadFormat
}

interface DeliveriesBody {
  tokens: string[]
  /** For nack and postpone. The fields below are only for nack. */
  delayMs?: number
  error?: string
  stack?: string
  permanent?: boolean
}

type TakeRequest = FastifyRequest<{ Params: { consumer: string }; Querystring: TakeQuery }>

/** Acts on deliveries of one instance, and returns the numbers of those that had ended. */
type Act = (consumer: PolledConsumer, numbers: readonly number[]) => Promise<number[]> | number[]

const tags = ['consumers']

export function consumerRoutes(app: FastifyInstance, context: ServerContext): void {
  const consumers = new PolledConsumers(workersOf(context))
  // A stopping server takes no ack, so no timeout may run while it waits for other requests.
  app.addHook('preClose', async () => void consumers.close())
  app.addHook('onClose', () => consumers.close())
  takeRoutes(app, context, consumers)
  busyRoute(app, context, consumers)
  cancelRoute(app, context, consumers)
  deliveryRoutes(app, context, consumers)
  idleRoute(app, context)
}

function takeRoutes(
  app: FastifyInstance,
  context: ServerContext,
  consumers: PolledConsumers,
): void {
  app.post<{ Params: { topic: string; consumer: string }; Querystring: TakeQuery }>(
    '/topics/:topic/consumers/:consumer/take',
    {
      config: { takesKeys: true },
      schema: {
        summary: 'Take the next events of a topic as a consumer; others do not get them meanwhile',
        tags,
        params: consumerParams,
        querystring: object(takeProperties),
        response: answers(deliveriesSchema),
      },
    },
    (request, reply) => {
      return take(context, consumers, request, reply, oneTopic(request.params.topic))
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
        summary: 'Take the next events of all topics, or of those with a prefix, as a consumer',
        tags,
        params: consumerParam,
        querystring: object({ ...selectorProperties, ...takeProperties }),
        response: answers(deliveriesSchema),
      },
    },
    (request, reply) => take(context, consumers, request, reply, selectorOf(request.query)),
  )
}

function busyRoute(app: FastifyInstance, context: ServerContext, consumers: PolledConsumers): void {
  app.post<{
    Params: { consumer: string }
    Querystring: TakeQuery & { topic?: string; prefix?: string }
    Body: { busy: string[]; running?: string[] }
  }>(
    '/consumers/:consumer/busy',
    {
      config: { takesKeys: true },
      schema: {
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
      const { query, call, body } = request
      if ((query.orderBy ?? query.limitName) === undefined) {
        throw new GoetheError(
          'GOETHE_INVALID_ARGUMENT',
          "The query must have 'orderBy' or 'limitName'",
        )
      }
      const consumer = instanceOf(context, consumers, request, selectorOf(query))
      if (!consumers.hasLeft(query.instance!, call.identity!))
        consumer.attend(body.busy, body.running)
      consumers.assertRole()
      return sendJson(reply, '{}')
    },
  )
}

function cancelRoute(
  app: FastifyInstance,
  context: ServerContext,
  consumers: PolledConsumers,
): void {
  app.post<{
    Params: { consumer: string }
    Querystring: TakeQuery & { topic?: string; prefix?: string; received: string; number: number }
  }>(
    '/consumers/:consumer/cancel',
    {
      schema: {
        summary: 'Give up on a take of an instance: the events of its lost answer count no attempt',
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
      const consumer = instanceOf(context, consumers, request, selectorOf(query))
      if (consumer.admit(query.number)) consumer.resume(query.received)
      return sendJson(reply, '{}')
    },
  )
}

function idleRoute(app: FastifyInstance, { clock }: ServerContext): void {
  app.post<{
    Params: { consumer: string }
    Querystring: TakeQuery & { topic?: string; prefix?: string; waitForRetries: boolean }
  }>(
    '/consumers/:consumer/idle',
    {
      schema: {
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
      const from = query.from === undefined ? undefined : startOf(query.from, clock.now())
      const { orderBy, inheritProgress } = query
      const options = { from, inheritProgress, match: matchOf(query), orderBy }
      const { idle, warnings } = await pollIdle(logOf(request), name, options, query.waitForRetries)
      return sendJson(reply, toJson({ idle, ...(warnings.length > 0 && { warnings }) }))
    },
  )
}

function deliveryRoutes(
  app: FastifyInstance,
  context: ServerContext,
  consumers: PolledConsumers,
): void {
  const route = (
    action: string,
    summary: string,
    body: object,
    actOf: (body: DeliveriesBody) => Act,
  ): void => {
    app.post<{ Body: DeliveriesBody }>(
      `/deliveries/${action}`,
      { schema: { summary, tags, body, response: answers(settledSchema) } },
      async (request, reply) => {
        const { tokens } = request.body
        const caller = request.call.identity!
        const act = actOf(request.body)
        const expired = await actOn(consumers, tokens, caller, async (consumer, numbers) => {
          const ended = await act(consumer, numbers)
          if (ended.length > 0 && consumer.fenced !== undefined) throw consumer.fenced
          return ended
        })
        if (action === 'check' && expired.length === 0) await consumers.confirmRole()
        if (expired.length > 0 && context.refusal() === undefined) await consumers.confirmRole()
        const refusal = expired.length > 0 ? context.refusal() : undefined
        // The deliveries may be known to the leader.
        if (refusal !== undefined) throw refusal
        const count = new Set(tokens).size - expired.length
        return sendJson(reply, toJson({ count, expired }))
      },
    )
  }
  route('ack', 'Acknowledge events', tokensBody, () => (consumer, numbers) => {
    return consumer.settle(numbers, (delivery) => delivery.ack())
  })
  route(
    'nack',
    'Reject events: they are delivered again, or become dead letters',
    nackBody,
    ({ delayMs, error, stack, permanent }) =>
      (consumer, numbers) =>
        consumer.settle(numbers, (delivery) =>
          delivery.nack({ delayMs, error: reportedError(error, stack), permanent }),
        ),
  )
  route(
    'postpone',
    'Give events back for later: the attempt does not count',
    postponeBody,
    ({ delayMs }) =>
      (consumer, numbers) =>
        consumer.settle(numbers, (delivery) => delivery.postpone({ delayMs: delayMs! })),
  )
  route(
    'check',
    'Say that the program handles these events, and learn which deliveries are lost',
    tokensBody,
    () => (consumer, numbers) => consumer.check(numbers),
  )
  route('extend', 'Restart the timeout of deliveries', tokensBody, () => (consumer, numbers) => {
    return consumer.extend(numbers)
  })
  route(
    'release',
    'Give back events that the program did not begin: the attempt does not count',
    tokensBody,
    () => (consumer, numbers) => consumer.giveBack(numbers),
  )
  app.post<{ Body: { instance: string; begun?: string[] }; Querystring: { received?: string } }>(
    '/deliveries/leave',
    {
      schema: {
        summary: 'End an instance of a consumer: others get the events that it still has',
        tags,
        querystring: object({ received: takeProperties.received }),
        body: leaveBody,
        response: answers(object({ left: { type: 'string' } })),
      },
    },
    async (request, reply) => {
      const { instance, begun = [] } = request.body
      const caller = request.call.identity!
      await actOn(consumers, begun, caller, (consumer, numbers) => consumer.extend(numbers))
      await consumers.leave(instance, caller, request.query.received)
      return sendJson(reply, toJson({ left: instance }))
    },
  )
}

async function take(
  context: ServerContext,
  consumers: PolledConsumers,
  request: TakeRequest,
  reply: FastifyReply,
  topics: TopicSelector,
): Promise<FastifyReply> {
  const { call, query } = request
  await consumers.probeRole()
  const consumer = instanceOf(context, consumers, request, topics)
  if (query.instance !== undefined) {
    const { number } = query
    // The network may deliver a take long after its program has given it up.
    const isLate =
      number !== undefined &&
      (consumers.hasLeft(query.instance, call.identity!) || !consumer.admit(number))
    if (isLate) return sendJson(reply, '{"deliveries":[]}')
    if (number === undefined) consumers.reuse(query.instance, call.identity!)
    consumer.attend(textsOf(request.body, 'busy'), textsOf(request.body, 'running'))
    if (query.received !== undefined) consumer.resume(query.received)
  }
  consumers.assertRole()
  // The wait needs no body, and appends need the room.
  request.body = undefined
  call.releaseSoFar()
  becomeStream(request, context)
  // A connection without any traffic would be closed after `idleMs`.
  const waitMs = Math.min(query.waitMs, context.config.keepalive.idleMs / 2)
  const taken = await consumer
    .take(query.max, waitMs, endOf(request, context))
    .catch((error: unknown) => {
      throw context.stopping.aborted ? stoppingError() : reasonOf(error)
    })
  const giveBack = (): void => {
    consumer.release(taken)
  }
  if (call.gone.aborted) giveBack()
  else call.gone.addEventListener('abort', giveBack, { once: true })
  countRead(
    context,
    taken.map(({ delivery }) => delivery.event),
  )
  const deliveries = taken.map((one) => deliveryJson(consumer, one, query.payload))
  const warnings = consumer.warnings.splice(0)
  const more = warnings.length === 0 ? '' : `,"warnings":${JSON.stringify(warnings)}`
  return sendJson(reply, `{"deliveries":[${deliveries.join(',')}]${more}}`)
}

/** `take` may have the body of `busy`. It has no schema, because released servers ignore any body. */
function textsOf(body: unknown, field: 'busy' | 'running'): string[] {
  const texts = (body as Record<string, unknown> | null | undefined)?.[field] ?? []
  if (Array.isArray(texts) && texts.every((text) => typeof text === 'string')) return texts
  const items = field === 'busy' ? 'topics or tags' : 'tokens'
  throw new GoetheError('GOETHE_INVALID_ARGUMENT', `'${field}' must be a list of ${items}`)
}

/** Returns the instance for the request. Also checks its options, and the rights of the caller. */
function instanceOf(
  { clock, logger }: ServerContext,
  consumers: PolledConsumers,
  request: TakeRequest,
  topics: TopicSelector,
): PolledConsumer {
  const { consumer: name } = request.params
  const { type: types, tag, match, from, deadLetter, instance, maxInFlight } = request.query
  const { orderBy, ackTimeoutMs, retryDelayMs, retryDelayMsMax, maxAttempts } = request.query
  const behaviour = {
    orderBy,
    ackTimeoutMs,
    retryDelayMs,
    retryDelayMsMax,
    maxAttempts,
    deadLetter,
    inheritProgress: request.query.inheritProgress,
    delayFirstRetry: request.query.delayFirstRetry,
    limit: limitOf(request.query),
    priority: request.query.priority,
  }
  const options: ConsumerOptions = {
    ...behaviour,
    match: matchOf(request.query),
    from: from === undefined ? undefined : startOf(from, clock.now()),
    // Programs limit what they take, and all with the same options share the instance.
    maxInFlight: maxInFlight ?? 10_000,
    onWarning: (message) => {
      logger.warn({ topic: opening.topic, consumer: name }, message)
      polled.warnings.push(message)
    },
  }
  const opening = {
    topic: checkCursorTopics(topics).name,
    consumer: name,
    deadLetter: deadLetter ?? '',
    limit: behaviour.limit,
  }
  const consumer = logOf(request).consumer(topics, name, options)
  const key = JSON.stringify([types, tag, match, from, behaviour, maxInFlight])
  const polled: PolledConsumer = consumers.open(
    consumer,
    key,
    opening,
    request.call.identity!,
    instance,
    orderBy !== undefined,
  )
  return polled
}

function limitOf(query: TakeQuery): ConsumerOptions['limit'] {
  const {
    limitName: name,
    limitConcurrency: concurrency,
    limitCount: count,
    limitPerMs: perMs,
  } = query
  if (name !== undefined) return { name, concurrency, count, perMs }
  if ((concurrency ?? count ?? perMs) === undefined) return undefined
  throw new GoetheError('GOETHE_INVALID_ARGUMENT', "A limit must have a 'limitName'")
}

function startOf(text: string, now: bigint): ConsumerOptions['from'] {
  const position = parsePosition('from', text, now)
  if (typeof position !== 'object' || !('cursor' in position)) return position
  throw new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    "'from' cannot be another cursor; use an id or a time",
  )
}

/** The rights of a caller that waits may end. */
function reasonOf(error: unknown): unknown {
  const isEnded = isGoetheError(error, 'GOETHE_ABORTED') && isGoetheError(error.cause)
  return isEnded ? error.cause : error
}

function deliveryJson(
  { id }: PolledConsumer,
  { number, delivery }: Taken,
  payload: PayloadFormat,
): string {
  const { event, attempt } = delivery
  return `{"token":"${id}.${number}","attempt":${attempt},"event":${eventJson(event, payload)}}`
}

/** Acts on the deliveries of these tokens, and returns the tokens of those that had ended. */
async function actOn(
  consumers: PolledConsumers,
  tokens: readonly string[],
  caller: Identity,
  act: Act,
): Promise<string[]> {
  const byInstance = new Map<string, number[]>()
  for (const token of new Set(tokens)) {
    const [, id, number] = /^([\da-f-]{36})\.(\d{1,15})$/.exec(token) ?? []
    if (id === undefined) {
      throw new GoetheError(
        'GOETHE_INVALID_ARGUMENT',
        `'${token.slice(0, 60)}' is not the token of a delivery; pass the token that came with the event`,
      )
    }
    const numbers = byInstance.get(id)
    if (numbers === undefined) byInstance.set(id, [Number(number)])
    else numbers.push(Number(number))
  }
  const expired = [...byInstance].map(async ([id, numbers]) => {
    const consumer = consumers.find(id, caller)
    const ended = consumer === undefined ? numbers : await act(consumer, numbers)
    return ended.map((number) => `${id}.${number}`)
  })
  return (await Promise.all(expired)).flat()
}
