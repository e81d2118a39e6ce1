/** Serves the Durable Streams protocol. Each stream is a topic. */
import { type Consistency, GoetheError } from '@goethe/core'
import {
  StreamCleaner,
  Streams,
  TopicLocks,
  appendToStream,
  closes,
  contentTypeOfStream,
  createStream,
  deleteStream,
  expiryOf,
  forkOf,
  positionOf,
  producerOf,
  streamSeqOf,
  tailOf,
  topicOfPath,
} from '@goethe/durable-streams'
import { itemCosts } from '@goethe/protocol'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { refusalOf } from '../../auth/authorized-log.js'
import { allows } from '../../grants.js'
import { spenderOf } from '../bodies/body-cost.js'
import { contentTypeOf } from '../bodies/content-type.js'
import { answers, consistencyProperties } from '../parameters/schemas.js'
import { type Right, serverItself } from '../../identity.js'
import type { ServerContext } from '../../server-context.js'
import { sendPolled, sendSse, sendStored } from './read-stream.js'
import { answerRefusals, positionHeaders, protectAnswers } from './stream-answers.js'

interface StreamRoute {
  Params: { '*': string }
  Body: Buffer | undefined
}

interface DescribeRoute extends StreamRoute {
  Querystring: { consistency: Consistency }
}

interface ReadRoute extends StreamRoute {
  Querystring: {
    offset?: string
    live?: 'long-poll' | 'sse'
    cursor?: string
    consistency: Consistency
  }
}

const path = '/stream/*'

const rights: Readonly<Record<string, Right>> = {
  GET: 'read',
  HEAD: 'read',
  PUT: 'append',
  POST: 'append',
  DELETE: 'admin',
}

const nothing = Buffer.alloc(0)

const schemaOf = (operationId: string, summary: string): Record<string, unknown> => ({
  operationId,
  summary,
  description:
    'Part of the Durable Streams protocol, which docs/3-connect/durable-streams.md describes',
  tags: ['streams'],
  params: {
    type: 'object',
    properties: { stream: { type: 'string', description: 'The name of the stream' } },
  },
  response: answers({}),
})

// Unknown parameters are allowed, as the protocol wants.
const describeQuery = { type: 'object', properties: consistencyProperties }
const readQuery = {
  type: 'object',
  properties: {
    offset: {
      type: 'string',
      minLength: 1,
      description: "Reads what comes after this offset; -1 for the beginning, 'now' for the end",
    },
    live: {
      type: 'string',
      enum: ['long-poll', 'sse'],
      description: 'Waits for new events at the end; needs an offset',
    },
    cursor: { type: 'string', description: 'The cursor of the last answer' },
    ...consistencyProperties,
  },
}

export async function streamRoutes(app: FastifyInstance, context: ServerContext): Promise<void> {
  // In a cluster, a single clock that is ahead must not let streams expire.
  const trusted = context.cluster?.majorityClock(context.clock) ?? context.clock
  // The hook below checks the rights of callers. The state of a stream is not theirs to read.
  const streams = new Streams(context.logFor(serverItself), () => trusted.now())
  const cleaner = new StreamCleaner({
    streams,
    log: context.logFor(serverItself, { forward: false }),
    clock: context.clock,
    logger: context.logger,
    isWritable: () => context.refusal() === undefined && context.storeState().type === 'open',
  })
  // A handler in the application's HTTP server starts no background work until the log has streams, or somebody asks
  // for one.
  if (context.mount === undefined || (await cleaner.findsStreams())) cleaner.start()
  else app.addHook('onRequest', async () => cleaner.start())
  app.addHook('onClose', async () => {
    cleaner.stop()
  })
  app.removeAllContentTypeParsers()
  app.addContentTypeParser('*', { parseAs: 'buffer' }, (_request, body, done) => {
    done(null, body)
  })
  answerRefusals(app)
  protectAnswers(app)
  app.addHook<StreamRoute>('onRequest', async (request) => {
    check(request, rights[request.method]!, topicOf(request))
  })
  const locks = new TopicLocks()
  writeRoutes(app, streams, locks, context)
  readRoutes(app, streams, context)
  app.delete<StreamRoute>(
    path,
    { schema: schemaOf('deleteStream', 'Delete a stream') },
    async (request, reply) => {
      await cleaner.clean(await deleteStream(streams, locks, topicOf(request)))
      return reply.code(204).send()
    },
  )
}

function writeRoutes(
  app: FastifyInstance,
  streams: Streams,
  locks: TopicLocks,
  context: ServerContext,
): void {
  const config = { takesEvents: true }
  app.put<StreamRoute>(
    path,
    { schema: schemaOf('createStream', 'Create a stream, or a fork of one'), config },
    async (request, reply) => {
      const { headers, body = nothing } = request
      const fork = forkOf(headers)
      if (fork !== undefined) check(request, 'read', fork.source)
      const created = await createStream(streams, locks, {
        topic: topicOf(request),
        contentType: contentTypeOfStream(headers),
        charset: contentTypeOf(request).charset,
        onMessage: messageCounter(context, request, body),
        expiry: expiryOf(headers),
        mayDelete: allows(request.call.identity!.grants, 'admin', topicOf(request)),
        isClosed: closes(headers),
        fork,
        body,
      })
      if (created.isNew) void reply.code(201).header('location', urlOf(request))
      void positionHeaders(reply, { ...created, isUpToDate: false })
      return reply.header('content-type', created.contentType).send()
    },
  )
  app.post<StreamRoute>(
    path,
    { schema: schemaOf('appendToStream', 'Append to a stream, or close it'), config },
    async (request, reply) => {
      const { headers, body = nothing, call } = request
      const contentType = contentTypeOfStream(headers)
      const isClosing = closes(headers)
      if (body.length === 0 && !isClosing) throw invalid('The body is empty; append a message')
      if (body.length > 0 && contentType === undefined) {
        throw invalid('A request with a body must have a Content-Type')
      }
      const { producer, isNew, ...position } = await appendToStream(streams, locks, {
        topic: topicOf(request),
        contentType: contentType ?? '',
        charset: contentTypeOf(request).charset,
        onMessage: messageCounter(context, request, body),
        body,
        closes: isClosing,
        // Messages have no type, so with strict schemas they must stay out of a topic of typed events.
        sparesTypedTopic: context.needsTypes,
        producer: producerOf(headers),
        streamSeq: streamSeqOf(headers),
        signal: call.gone,
      })
      void positionHeaders(reply, { ...position, isUpToDate: false })
      if (producer === undefined) return reply.code(204).send()
      void reply.headers({ 'producer-epoch': producer.epoch, 'producer-seq': producer.seq })
      return reply.code(isNew ? 200 : 204).send()
    },
  )
}

function readRoutes(app: FastifyInstance, streams: Streams, context: ServerContext): void {
  const description = {
    ...schemaOf('describeStream', 'Describe a stream'),
    querystring: describeQuery,
  }
  app.head<DescribeRoute>(path, { schema: description }, async (request, reply) => {
    const stream = await streams.readable(topicOf(request), request.query)
    const { contentType, ttlSeconds, expiresAt, isClosed = false } = stream.record
    void positionHeaders(reply, { next: tailOf(stream), isUpToDate: false, isClosed }).headers({
      'content-type': contentType,
      'cache-control': 'no-store',
      ...(ttlSeconds !== undefined && { 'stream-ttl': ttlSeconds }),
      ...(expiresAt !== undefined && { 'stream-expires-at': expiresAt }),
    })
    return reply.send()
  })
  app.get<ReadRoute>(
    path,
    { schema: { ...schemaOf('readStream', 'Read a stream'), querystring: readQuery } },
    async (request, reply: FastifyReply) => {
      const { offset, live, cursor, consistency } = request.query
      if (live !== undefined && offset === undefined) {
        throw invalid("A read with 'live' needs an offset; -1 is the beginning")
      }
      const from = offset === 'now' ? undefined : positionOf(offset ?? '-1', 'The offset')
      const stream = await streams.readable(topicOf(request), { from, consistency })
      streams.touch(stream)
      const send = live === undefined ? sendStored : live === 'sse' ? sendSse : sendPolled
      return send(streams, context, request, reply, { stream, from, cursor })
    },
  )
}

/** Returns the function that counts each message of a body against the limits of the server. */
function messageCounter(
  context: ServerContext,
  request: Pick<FastifyRequest, 'call'>,
  body: Buffer,
): () => void {
  const spend = spenderOf(context, request, body)
  return () => spend(itemCosts.event)
}

function topicOf({ params }: Pick<FastifyRequest<StreamRoute>, 'params'>): string {
  return topicOfPath(params['*'])
}

/** Throws GOETHE_FORBIDDEN before anything tells whether the stream exists. */
function check({ call }: Pick<FastifyRequest, 'call'>, right: Right, topic: string): void {
  const refusal = refusalOf(call.identity!.grants, right, topic)
  if (refusal !== undefined) throw refusal
}

function urlOf({ protocol, host, originalUrl }: FastifyRequest): string {
  return `${protocol}://${host}${originalUrl.split('?', 1)[0]}`
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message)
}
