/** Decompresses bodies, within the same limits as for uncompressed ones. */
import { Transform, pipeline } from 'node:stream'
import { createBrotliDecompress, createGunzip, createInflate } from 'node:zlib'
import { GoetheError } from '@goethe/core'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { ServerContext } from '../../server-context.js'

const unpackers = new Map<string, () => Transform>([
  ['gzip', createGunzip],
  ['x-gzip', createGunzip],
  ['deflate', createInflate],
  ['br', createBrotliDecompress],
])

/** Register this after `admitBodies`, which counts the compressed bytes. */
export function unpackBodies(app: FastifyInstance, { admission }: ServerContext): void {
  app.addHook('onRequest', (request, _reply, done) => {
    const coding = codingOf(request)
    done(coding === undefined || unpackers.has(coding) ? undefined : unknownCoding(coding))
  })
  app.addHook('preParsing', (request, _reply, payload, done) => {
    const coding = codingOf(request)
    if (coding === undefined) {
      done()
      return
    }
    let sentBytes = 0
    const sent = new Transform({
      transform(chunk: Uint8Array, _encoding, next) {
        sentBytes += chunk.length
        next(null, chunk)
      },
    })
    const { identity: caller } = request.call
    let heldBytes = 0
    const body = new Transform({
      transform(chunk: Uint8Array, _encoding, next) {
        try {
          admission.resize(heldBytes, heldBytes + chunk.length, caller)
          heldBytes += chunk.length
          next(null, chunk)
        } catch (error) {
          next(error as Error)
        }
      },
    })
    request.call.releaseAtEnd(() => {
      body.destroy()
      admission.resize(heldBytes, 0, caller)
    })
    // The framework compares this with the content length of the request.
    Object.defineProperty(body, 'receivedEncodedLength', { get: () => sentBytes })
    const unpacking = unpackers.get(coding)!()
    unpacking.on('error', (cause) => body.destroy(damaged(coding, cause)))
    pipeline(payload, sent, unpacking, body, () => undefined)
    done(null, body)
  })
}

/** Returns the compression of a body, or undefined if it has none. */
function codingOf({ headers }: FastifyRequest): string | undefined {
  const coding = headers['content-encoding']?.trim().toLowerCase()
  return coding === '' || coding === 'identity' ? undefined : coding
}

function unknownCoding(coding: string): Error {
  const message =
    `The body is compressed (content-encoding: ${coding.slice(0, 60)}), which the server cannot ` +
    `unpack; send it uncompressed, or compressed with ${[...unpackers.keys()].join(', ')}`
  return Object.assign(new GoetheError('GOETHE_INVALID_ARGUMENT', message), { statusCode: 415 })
}

function damaged(coding: string, cause: Error): GoetheError {
  return new GoetheError(
    'GOETHE_INVALID_ARGUMENT',
    `The body is not valid ${coding}, although its content-encoding says so: ${cause.message}`,
    { cause },
  )
}
