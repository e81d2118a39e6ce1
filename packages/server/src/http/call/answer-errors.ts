import { GoetheError } from '@goethe/core'
import type {
  FastifyInstance,
  FastifyReply,
  FastifyRequest,
  FastifySchemaValidationError,
  FastifyServerOptions,
} from 'fastify'
import { storeFailures } from '@goethe/protocol'
import type { ServerContext } from '../../server-context.js'
import { methodOf } from './call.js'
import { type Problem, problemOf } from './problem.js'

/** Answers errors, invalid requests and unknown paths with a problem (RFC 9457). */
export function answerErrors(app: FastifyInstance, context: ServerContext): void {
  app.setSchemaErrorFormatter(schemaError)
  app.setErrorHandler((error, request, reply) => {
    const { status, code, headers, body } = noteError(context, request, error)
    request.call.code = code
    // Closes the connection instead of waiting for the rest of a body that is too large.
    if (status === 413) void reply.header('connection', 'close')
    // A new connection may reach the server that has taken over.
    if (status === 503 && context.storeState().type === 'failed')
      void reply.header('connection', 'close')
    return reply.code(status).headers(headers).send(`${body}\n`)
  })
  const hint = context.mount
    ? ". If the handler is mounted under a path, its 'basePath' must name that"
    : ''
  app.setNotFoundHandler((request, reply) => {
    const { status, code, headers, body } = problemOf(
      new GoetheError(
        'GOETHE_INVALID_ARGUMENT',
        `There is no ${request.method} ${request.url.slice(0, 200)}; /openapi.json lists all paths${hint}`,
      ),
      404,
    )
    request.call.code = code
    return reply.code(status).headers(headers).send(`${body}\n`)
  })
}

/** Returns the problem for an error, and logs it if it concerns the operator. */
export function noteError(
  { logger }: ServerContext,
  request: FastifyRequest,
  error: unknown,
): Problem {
  const problem = problemOf(error)
  const { code } = problem
  if (code === 'GOETHE_INTERNAL') {
    logger.error({ error, method: methodOf(request) }, 'A call failed because of a bug in Goethe')
  } else if (storeFailures.includes(code)) {
    logger.warn({ error, method: methodOf(request) }, 'A call failed because of the store')
  }
  return problem
}

/** Tells the operator of an error that came after the status of the answer was sent. */
export function noteFailedStream(
  { logger }: ServerContext,
  request: FastifyRequest,
  error: unknown,
): void {
  request.call.code = problemOf(error).code
  logger.warn({ error, method: methodOf(request) }, 'A stream of events failed')
}

/** Answers a path that cannot be decoded. The framework refuses it before it calls any hook. */
export const answerBadPath: NonNullable<FastifyServerOptions['frameworkErrors']> = (
  error,
  _request,
  reply,
) => {
  const { status, headers, body } = problemOf(error)
  // The cast is needed because the path has no route, and so no schema that defines its statuses.
  void (reply as FastifyReply).code(status).headers(headers).send(`${body}\n`)
}

/** A violation of a schema, as Ajv reports it with `verbose`. */
type Violation = FastifySchemaValidationError & { parentSchema?: { description?: string } }

/** Says which part of a request is invalid, in words that the client knows. */
const schemaError: Parameters<FastifyInstance['setSchemaErrorFormatter']>[0] = (errors, part) => {
  const { keyword, instancePath, message, params, parentSchema } = errors[0]! as Violation
  const where = part === 'querystring' ? 'The query' : part === 'body' ? 'The body' : `The ${part}`
  const field = instancePath === '' ? '' : ` at ${instancePath.slice(1).replaceAll('/', '.')}`
  if (keyword === 'additionalProperties') {
    const { additionalProperty } = params as { additionalProperty: string }
    return new Error(`${where}${field} has an unknown field '${additionalProperty.slice(0, 60)}'`)
  }
  if (keyword === 'pattern' && parentSchema?.description !== undefined) {
    return new Error(`${where}${field} is invalid: ${parentSchema.description}`)
  }
  const allowed = 'allowedValues' in params ? ` (${String(params['allowedValues'])})` : ''
  return new Error(`${where}${field} ${message ?? 'is wrong'}${allowed}`)
}
