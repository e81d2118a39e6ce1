/**
 * Refuses a sequence behind `after:`. It would be an id of early 1970, so a script would get its first page forever, and
 * a cursor would begin anew. Topics that do begin that early keep their short ids.
 */
import { GoetheError } from '@goethe/core'
import { topicsOfCursor } from '@goethe/core/internal/arguments'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { logOf } from '../call/call.js'
import { longIdMin } from './low-start.js'
import { topicsOf } from './read-routes.js'

type Fields = Record<string, unknown> | null | undefined

/** Checks the positions of reads, seeks, cursors and consumers. */
export function refuseShortIds(app: FastifyInstance): void {
  app.addHook('preHandler', (request, _reply, done) => {
    const digits = shortIdIn(request.query as Fields) ?? shortIdIn(request.body as Fields)
    if (digits === undefined) return done()
    hasOnlyLongIds(request).then(
      (isMistake) => done(isMistake ? mistake(digits) : undefined),
      // The route reports missing rights and wrong topics in its own way.
      () => done(),
    )
  })
}

function shortIdIn(fields: Fields): string | undefined {
  const position = fields?.['from'] ?? fields?.['at'] ?? fields?.['to']
  return typeof position === 'string' ? /^after:([1-9]\d{0,15})$/.exec(position)?.[1] : undefined
}

async function hasOnlyLongIds(request: FastifyRequest): Promise<boolean> {
  const { topic } = request.params as { topic?: string }
  const topics = topic === undefined ? topicsOf(request.query as object) : topicsOfCursor(topic)
  const first = await logOf(request).seek(topics, 'start')
  return first !== undefined && first.id >= longIdMin
}

function mistake(digits: string): GoetheError {
  return new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    `'after:${digits}' must have an event's id of 17 digits or more. For the event after sequence ${digits}, ` +
      `pass seq:${BigInt(digits) + 1n}`,
  )
}
