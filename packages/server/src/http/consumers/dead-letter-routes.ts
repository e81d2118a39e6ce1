/** Retries, discards and replays dead letters. */
import type { DeadLetterAction, ReplayOptions } from '@goethe/core'
import { topicsOfCursor } from '@goethe/core/internal/arguments'
import type { FastifyInstance } from 'fastify'
import { logOf, sendJson } from '../call/call.js'
import { toJson } from '../call/event-json.js'
import { answers, object, topicParams } from '../parameters/schemas.js'
import { discardLettersBody, replayBody, replaySchema, settleLetterBody } from './cursor-schemas.js'
import { tags } from './cursor-path.js'

export function deadLetterRoutes(app: FastifyInstance): void {
  app.post<{ Params: { topic: string }; Body: { id: string; action: DeadLetterAction } }>(
    '/topics/:topic/settle',
    {
      schema: {
        operationId: 'settleDeadLetter',
        summary: 'Retry or discard one dead letter',
        tags,
        params: topicParams,
        body: settleLetterBody,
        response: answers(object({ settled: { type: 'boolean' } })),
      },
    },
    async (request, reply) => {
      const { id, action } = request.body
      const settled = await logOf(request).settleDeadLetter(
        request.params.topic,
        BigInt(id),
        action,
      )
      return sendJson(reply, toJson({ settled }))
    },
  )
  app.post<{ Params: { topic: string }; Body: { ids: string[] } }>(
    '/topics/:topic/discard',
    {
      schema: {
        operationId: 'discardDeadLetters',
        summary: 'Discard up to 1,000 dead letters',
        tags,
        params: topicParams,
        body: discardLettersBody,
        response: answers(object({ count: { type: 'integer' } })),
      },
    },
    async (request, reply) => {
      const ids = request.body.ids.map(BigInt)
      const count = await logOf(request).discardDeadLetters(request.params.topic, ids)
      return sendJson(reply, toJson({ count }))
    },
  )
  app.post<{ Params: { topic: string }; Body: ReplayOptions & { consumerTopics?: string } }>(
    '/topics/:topic/replay',
    {
      schema: {
        operationId: 'replayDeadLetters',
        summary: 'Give dead letters back to the consumers that gave them up',
        tags,
        params: topicParams,
        body: replayBody,
        response: answers(replaySchema),
      },
    },
    async (request, reply) => {
      const { topic } = request.params
      const { consumerTopics, ...options } = request.body ?? {}
      const within =
        consumerTopics === undefined ? undefined : [topicsOfCursor(consumerTopics)].flat()
      const replayed = await logOf(request).replayDeadLetters(topic, { within, ...options })
      return sendJson(reply, toJson(replayed))
    },
  )
}
