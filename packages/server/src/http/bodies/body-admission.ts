/**
 * Admits the bodies of requests. The server reads them only from callers that may use them, counts
 * their bytes as they arrive, so that all bodies together stay within the limit, and refuses bodies
 * that stall.
 */
import { Transform } from 'node:stream'
import { GoetheError } from '@goethe/core'
import { busyKeysMax, labelBytesMax } from '@goethe/core/internal/basics'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { appendsForbidden, refusalOf } from '../../auth/authorized-log.js'
import { allowsSomewhere } from '../../grants.js'
import type { ServerContext } from '../../server-context.js'
import { SlowInput } from '../../limits/slow-input.js'

/** The largest body without events. Positions and retention settings are small. */
const settingBytesMax = 64 * 1024

/**
 * A worker reports the values of `orderBy` or `limitEach` for which it still runs handlers. This holds as many of the
 * longest values as a consumer accepts, each with its quotes and a comma.
 */
const busyBytesMax = busyKeysMax * (labelBytesMax + 3) + settingBytesMax

declare module 'fastify' {
  interface FastifyContextConfig {
    /** True if the body has events, so that it may be as large as a message. */
    takesEvents?: boolean
    /** True if the body names the keys that a worker still handles. */
    takesKeys?: boolean
  }
}

export function admitBodies(app: FastifyInstance, context: ServerContext): void {
  const { admission, config } = context
  const { messageBytesMax } = config.limits
  app.addHook('onRoute', (route) => {
    if (route.config?.takesEvents !== true) {
      const bytesMax = route.config?.takesKeys === true ? busyBytesMax : settingBytesMax
      route.bodyLimit = Math.min(bytesMax, messageBytesMax)
    }
  })
  app.addHook('onRequest', (request, _reply, done) => {
    done(rightsError(request))
  })
  app.addHook('preParsing', (request, reply, payload, done) => {
    const { raw, call, headers } = request
    const { identity: caller } = call
    try {
      const declared = Number(headers['content-length'] ?? 0)
      const { bodyLimit } = request.routeOptions
      // Refuses the body before reading any of it. The announced bytes do not count as in flight,
      // because they may never arrive.
      if (declared > bodyLimit) throw tooLarge(bodyLimit)
      admission.checkBytes(declared, caller)
      if (!raw.complete) {
        done(null, payload.pipe(countedBody(request, reply, context)))
        return
      }
      call.releaseAtEnd(admission.bytes(declared || raw.readableLength, caller))
      done()
    } catch (error) {
      done(error as Error)
    }
  })
}

/** Counts the bytes of a body that is still arriving. */
function countedBody(
  { raw, call }: FastifyRequest,
  reply: FastifyReply,
  context: ServerContext,
): Transform {
  const { admission, clock, config } = context
  const { identity: caller } = call
  let reserved = 0
  let ended = false
  const slow = new SlowInput({
    clock,
    keepalive: config.keepalive,
    onStall: (error) => {
      // Closes the connection instead of waiting for the rest.
      void reply.header('connection', 'close')
      counted.destroy(error)
    },
  })
  const counted = new Transform({
    transform(chunk: Uint8Array, _encoding, next) {
      slow.moved()
      // The request was answered already, so its remaining bytes are discarded.
      if (ended) {
        next()
        return
      }
      try {
        admission.resize(reserved, reserved + chunk.length, caller)
        reserved += chunk.length
        next(null, chunk)
      } catch (error) {
        next(error as Error)
      }
    },
    flush(next) {
      slow.end()
      next()
    },
  })
  call.releaseAtEnd(() => {
    ended = true
    slow.end()
    admission.resize(reserved, 0, caller)
  })
  raw.on('error', (error) => counted.destroy(error))
  // After a refusal nobody reads the body, and an error without a listener would end the process.
  counted.on('error', () => undefined)
  return counted
}

/**
 * Returns the error for a caller without the right to append, before the server reads its events.
 */
function rightsError({ call, params, routeOptions }: FastifyRequest): Error | undefined {
  const { identity } = call
  if (identity === undefined || routeOptions.config.takesEvents !== true) return undefined
  const { topic } = params as { topic?: string }
  if (topic !== undefined) return refusalOf(identity.grants, 'append', topic)
  return allowsSomewhere(identity.grants, 'append') ? undefined : appendsForbidden()
}

function tooLarge(bytesMax: number): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_TOO_LARGE',
    `The body has more than ${bytesMax} bytes; send less at once`,
  )
}
