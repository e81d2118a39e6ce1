import { GoetheError } from '@goethe/core'
import type { FastifyInstance } from 'fastify'

/**
 * A server on PostgreSQL refuses Durable Streams. Exactly one server must remove the expired and the deleted streams,
 * and the servers on one database elect no leader.
 */
export async function refuseStreams(app: FastifyInstance): Promise<void> {
  const refuse = async (): Promise<never> => {
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      'A server on PostgreSQL does not serve Durable Streams, which need a log with one writer. ' +
        'Use the routes under /v1/topics, or a server with a directory',
    )
  }
  app.route({
    method: ['GET', 'PUT', 'POST', 'DELETE'],
    url: '/stream/*',
    schema: { hide: true },
    // The refusal comes before the body is parsed, whatever its type is.
    onRequest: refuse,
    handler: refuse,
  })
}
