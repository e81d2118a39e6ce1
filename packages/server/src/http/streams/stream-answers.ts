/** The headers of answers to requests for streams. */
import { type LivePage, StreamRefusal, offsetOf } from '@goethe/durable-streams'
import type { FastifyInstance, FastifyReply } from 'fastify'
import { problemOf } from '../call/problem.js'

export const protection = {
  // A browser must not run a stream that is a web page as a page of this server.
  'content-security-policy': "sandbox; default-src 'none'",
  // Pages of other sites get streams only as http.allowedOrigins says, not as images or scripts.
  'cross-origin-resource-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
}

export function protectAnswers(app: FastifyInstance): void {
  app.addHook('onRequest', (_request, reply, done) => {
    void reply.headers(protection)
    done()
  })
}

/** Answers refusals with the status and headers of the protocol, and other errors as all routes do. */
export function answerRefusals(app: FastifyInstance): void {
  const answerOthers = app.errorHandler
  app.setErrorHandler(function answer(error, request, reply) {
    if (!(error instanceof StreamRefusal)) return answerOthers.call(this, error, request, reply)
    const { status, code, headers, body } = problemOf(error.error, error.status)
    request.call.code = code
    return reply.code(status).headers(headers).headers(error.headers).send(`${body}\n`)
  })
}

/** Sets the headers that say where the reader is. */
export function positionHeaders(
  reply: FastifyReply,
  { next, isUpToDate, isClosed }: Omit<LivePage, 'events'>,
): FastifyReply {
  return reply.headers({
    'stream-next-offset': offsetOf(next),
    ...(isUpToDate && { 'stream-up-to-date': 'true' }),
    ...(isClosed && { 'stream-closed': 'true' }),
  })
}
