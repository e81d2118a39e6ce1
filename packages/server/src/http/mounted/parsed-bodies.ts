/** Restores a body that a parser of the application has read. The routes would wait for it forever. */
import { Readable } from 'node:stream'
import { ArgumentError } from '@goethe/core'
import { isBytes } from '@goethe/core/internal/support'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Mount } from '../../server-context.js'
import { contentTypeOf, isStoredAsUtf8 } from '../bodies/content-type.js'

/** Register this before `admitBodies`, so that the limits apply to the restored bytes. */
export function restoreBodies(app: FastifyInstance, mount: Mount): void {
  app.addHook('preParsing', async (request, _reply, payload) => {
    const { raw } = request
    if ('mayLackBody' in raw && raw.mayLackBody && request.routeOptions.config.takesEvents)
      throw untypedBody()
    if (!isTaken(raw)) return payload
    const bytes = bytesOf(mount(raw).body, request)
    // Parsers unpack a compressed body. The application still sees the headers that the client has sent.
    request.headers = { 'content-length': String(bytes.length), 'content-encoding': 'identity' }
    return Readable.from([bytes], { objectMode: false })
  })
}

/** True if somebody else reads or decodes the body. */
export function isTaken(body: Readable): boolean {
  return Boolean(
    body.readableDidRead || body.readableEnded || body.readableFlowing || body.readableEncoding,
  )
}

/** Events are stored as they were sent, so their bytes must come back. Other bodies only need their meaning. */
function bytesOf(body: unknown, request: FastifyRequest): Uint8Array {
  if (isBytes(body)) return body
  const { headers, routeOptions } = request
  const hasNone = body === undefined && headers['transfer-encoding'] === undefined
  const sentLength = Number(headers['content-length'] ?? (hasNone ? 0 : Number.NaN))
  if (sentLength === 0 || request.method === 'GET') return Buffer.alloc(0)
  if (body === undefined && headers['content-type'] === undefined) throw untypedBody()
  const hasEvents = routeOptions.config.takesEvents === true
  const isJson = typeof body === 'object' && isStoredAsUtf8(contentTypeOf(request).type)
  const text = isJson ? jsonOf(body, hasEvents) : body
  // A decoder puts this character in the place of invalid bytes.
  if (typeof text !== 'string' || (hasEvents && text.includes('\ufffd'))) throw lostBody()
  const bytes = Buffer.from(text)
  if (hasEvents && bytes.length !== sentLength) throw lostBody()
  return bytes
}

/** `JSON.parse` rounds numbers of more than 15 digits and sorts numeric keys, which the length of the text would not show. */
function jsonOf(body: unknown, hasEvents: boolean): string {
  return JSON.stringify(body, function check(this: unknown, key, value: unknown) {
    if (
      (typeof value === 'number' && mayBeRounded(value, hasEvents)) ||
      (!Array.isArray(this) && /^\d+$/.test(key))
    )
      throw lostBody()
    return value
  })
}

function mayBeRounded(value: number, hasEvents: boolean): boolean {
  if (Math.abs(value) > Number.MAX_SAFE_INTEGER) return true
  return hasEvents && !Number.isInteger(value) && Number(value.toPrecision(15)) !== value
}

function lostBody(): ArgumentError {
  return new ArgumentError(
    'The application has read the body of this request, and its exact bytes are lost. It must mount ' +
      "the log's handler before its body parsers; see docs/3-connect/serving.md",
  )
}

function untypedBody(): ArgumentError {
  return new ArgumentError(
    'The application has not passed on the body of this request. Send a Content-Type, because some frameworks drop a body ' +
      "without one. The application must also mount the log's handler before its body parsers; see docs/3-connect/serving.md",
  )
}
