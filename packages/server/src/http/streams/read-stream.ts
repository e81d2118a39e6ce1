/** Answers reads of the Durable Streams protocol: at once, when there are new events, or as server-sent events. */
import { createHash } from 'node:crypto'
import { Readable } from 'node:stream'
import { type AbortSignalLike, isGoetheError } from '@goethe/core'
import {
  type LivePage,
  type StreamPosition,
  SsePages,
  type Stream,
  type Streams,
  bodyOf,
  cursorAfter,
  isTextStream,
  livePages,
  offsetOf,
  pageOf,
  tailOf,
} from '@goethe/durable-streams'
import type { FastifyReply, FastifyRequest } from 'fastify'
import { noteFailedStream } from '../call/answer-errors.js'
import { endOf } from '../call/call-end.js'
import { becomeStream } from '../call/call.js'
import { oneAhead } from '../read/event-feed.js'
import { countRead } from '../read/read-routes.js'
import { stoppingError } from '../call/stopping.js'
import type { ServerContext } from '../../server-context.js'
import { positionHeaders } from './stream-answers.js'

export interface StreamRead {
  readonly stream: Stream
  /** Undefined for the present end. */
  readonly from: StreamPosition | undefined
  /** The last cursor that the client got. In this protocol, that is a number which keeps caches from repeating. */
  readonly cursor: string | undefined
}

/** Clients give up a request after a while, and ask again after an empty answer. */
const pollMsMax = 20_000

/** Then the client connects again, so that caches and proxies can share connections. */
const sseMsMax = 60_000

/** Responds at once with the stored events. */
export async function sendStored(
  streams: Streams,
  context: ServerContext,
  request: FastifyRequest,
  reply: FastifyReply,
  { stream, from }: StreamRead,
): Promise<FastifyReply> {
  const { contentType, isClosed: isEnded = false } = stream.record
  if (from === undefined) {
    const end = { next: tailOf(stream), isUpToDate: true, isClosed: isEnded }
    void positionHeaders(reply, end).header('cache-control', 'no-store')
    return reply.header('content-type', contentType).send(bodyOf(contentType, []))
  }
  const page = await pageOf(streams.log, stream, from, { signal: request.call.gone })
  const isClosed = page.isUpToDate && isEnded
  const body = bodyOf(contentType, page.events)
  // A redaction or a trim changes what is between two offsets.
  const content = createHash('sha256').update(body).digest('base64url').slice(0, 22)
  const tag = `"${offsetOf(from)}:${offsetOf(page.next)}:${stream.changed.id}:${Number(page.isUpToDate)}:${content}"`
  // Only the server knows who may read the stream, so caches must ask it each time.
  void positionHeaders(reply, { ...page, isClosed }).headers({
    etag: tag,
    'cache-control': 'private, no-cache',
  })
  if (hasTag(request, tag)) return reply.code(304).send()
  countRead(context, page.events)
  return reply.header('content-type', contentType).send(body)
}

/** Waits for new events if there are none. */
export async function sendPolled(
  streams: Streams,
  context: ServerContext,
  request: FastifyRequest,
  reply: FastifyReply,
  read: StreamRead,
): Promise<FastifyReply> {
  const { contentType } = read.stream.record
  const { timeMs, idleMs } = context.config.keepalive
  const quietMs = Math.min(pollMsMax, timeMs, idleMs / 2)
  const page = await firstPageWithChange(
    streams,
    read,
    waitOf(context, request, read, quietMs),
  ).catch((error: unknown) => {
    throw context.stopping.aborted ? stoppingError() : reasonOf(error)
  })
  void positionHeaders(reply, page).header('cache-control', 'no-store')
  if (!page.isClosed) {
    void reply.header('stream-cursor', cursorAfter(read.cursor, context.clock.now()))
  }
  if (page.events.length === 0) return reply.code(204).send()
  countRead(context, page.events)
  return reply.header('content-type', contentType).send(bodyOf(contentType, page.events))
}

/** Answers with a stream of server-sent events. */
export async function sendSse(
  streams: Streams,
  context: ServerContext,
  request: FastifyRequest,
  reply: FastifyReply,
  read: StreamRead,
): Promise<FastifyReply> {
  const { stream, from = tailOf(stream) } = read
  const { contentType, ttlSeconds = Infinity } = stream.record
  // Each heartbeat keeps the stream from expiring, so it comes after half of the stream's time to live.
  const quietMs = Math.min(context.config.keepalive.timeMs, Math.max(ttlSeconds * 500, 500))
  const wait = waitOf(context, request, read, quietMs)
  const pages = livePages(streams, stream, from, wait)
  // An error of the first page can still set the status of the answer.
  const first = await pages.next()
  const feed = async function* (): AsyncGenerator<string> {
    try {
      yield* sseOf(streams, context, read, first.value!, pages)
    } catch (error) {
      // The client connects again, and then learns what is wrong.
      const isEnd = isGoetheError(error, 'GOETHE_ABORTED') || isGoetheError(error, 'GOETHE_CLOSED')
      if (isEnd) return
      noteFailedStream(context, request, error)
    }
  }
  void reply.headers({
    'content-type': 'text/event-stream',
    'cache-control': 'no-cache, no-store',
    'x-accel-buffering': 'no',
    ...(!isTextStream(contentType) && { 'stream-sse-data-encoding': 'base64' }),
  })
  return reply.send(Readable.from(feed(), oneAhead))
}

async function* sseOf(
  streams: Streams,
  context: ServerContext,
  { stream, cursor: seen }: StreamRead,
  first: LivePage,
  rest: AsyncGenerator<LivePage | undefined>,
): AsyncGenerator<string> {
  const { clock } = context
  const begin = clock.now()
  const end = begin + BigInt(sseMsMax) * 1_000_000n
  const cursor = cursorAfter(seen, begin)
  const format = new SsePages(stream.record.contentType)
  const textOf = (page: LivePage): string => {
    countRead(context, page.events)
    return format.textOf(page, Math.max(cursor, cursorAfter(undefined, clock.now())))
  }
  try {
    yield textOf(first)
    for await (const page of rest) {
      yield page === undefined ? ': heartbeat\n\n' : textOf(page)
      if (clock.now() >= end) return
      const expires = stream.record.ttlSeconds !== undefined
      if (page === undefined && expires) streams.touch(await streams.load(stream.topic))
    }
  } finally {
    await rest.return(undefined)
  }
}

/** Resolves with the first page that has events or ends the stream, or with an empty one. */
async function firstPageWithChange(
  streams: Streams,
  { stream, from = tailOf(stream) }: StreamRead,
  wait: Parameters<typeof livePages>[3],
): Promise<LivePage> {
  let next = from
  for await (const page of livePages(streams, stream, from, wait)) {
    if (page === undefined) return { events: [], next, isUpToDate: true, isClosed: false }
    if (page.events.length > 0 || page.isClosed) return page
    next = page.next
  }
  // The stream ended because it was deleted, which `present` refuses.
  await streams.present(stream.topic)
  return { events: [], next, isUpToDate: false, isClosed: false }
}

/** Counts the request as a reader that waits. */
function waitOf(
  context: ServerContext,
  request: FastifyRequest,
  { stream }: StreamRead,
  quietMs: number,
): { clock: ServerContext['clock']; quietMs: number; signal: AbortSignalLike } {
  const { call } = request
  becomeStream(request, context)
  call.releaseAtEnd(context.admission.tail(stream.topic))
  call.releaseAtEnd(context.metrics.tail('http'))
  return { clock: context.clock, quietMs, signal: endOf(request, context) }
}

/** A caller that may no longer read gets the reason. */
function reasonOf(error: unknown): unknown {
  return isGoetheError(error, 'GOETHE_ABORTED') && isGoetheError(error.cause) ? error.cause : error
}

function hasTag({ headers }: FastifyRequest, tag: string): boolean {
  const asked = headers['if-none-match']?.split(',') ?? []
  return asked.some((text) => text.trim().replace(/^W\//, '') === tag)
}
