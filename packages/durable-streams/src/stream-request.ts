/** Parses the headers and parameters of the protocol. Throws GOETHE_INVALID_ARGUMENT. */
import type { IncomingHttpHeaders } from 'node:http'
import { GoetheError } from '@goethe/core'
import type { Expiry, ForkRequest } from './create-stream.js'
import type { Producer } from './producer-order.js'
import { isJsonStream } from './stream-messages.js'
import { type StreamPosition, beginning, positionOfOffset } from './stream-position.js'
import { jsonType } from './stream-record.js'
import { topicOfPath } from './stream-topics.js'

/** Leaves room for the rest of the tag by which the log finds the producer. */
const producerIdMax = 200

const mediaType = /^[\w!#$&^.+-]+\/[\w!#$&^.+-]+\s*(;.*)?$/

const rfc3339 = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(\.\d+)?(Z|[+-]\d{2}:\d{2})$/i

/**
 * Returns the content type of a body; undefined if the request has none. Messages of JSON are stored
 * in UTF-8, so their type has no charset.
 */
export function contentTypeOfStream(headers: IncomingHttpHeaders): string | undefined {
  const type = headers['content-type']?.trim()
  if (type === undefined || type === '') return undefined
  if (!mediaType.test(type)) throw invalid(`'${type.slice(0, 60)}' is not a content type`)
  return isJsonStream(type) ? jsonType : type
}

/** Other values than 'true' mean the same as no header. */
export function closes(headers: IncomingHttpHeaders): boolean {
  return textOf(headers, 'stream-closed')?.toLowerCase() === 'true'
}

export function expiryOf(headers: IncomingHttpHeaders): Expiry {
  const ttlSeconds = numberOf(headers, 'stream-ttl')
  const expiresAt = textOf(headers, 'stream-expires-at')
  if (ttlSeconds !== undefined && expiresAt !== undefined) {
    throw invalid('Stream-TTL and Stream-Expires-At cannot be combined')
  }
  if (expiresAt !== undefined && !(rfc3339.test(expiresAt) && Date.parse(expiresAt) > 0)) {
    throw invalid('Stream-Expires-At must be a time such as 2026-01-31T12:00:00Z')
  }
  return { ttlSeconds, expiresAt }
}

export function forkOf(headers: IncomingHttpHeaders): ForkRequest | undefined {
  const source = textOf(headers, 'stream-forked-from')
  const offset = textOf(headers, 'stream-fork-offset')
  const subOffset = numberOf(headers, 'stream-fork-sub-offset')
  if (source !== undefined) {
    return {
      source: topicOfUrlPath(source),
      offset: offset === undefined ? undefined : positionOf(offset, 'Stream-Fork-Offset'),
      subOffset: subOffset ?? 0,
    }
  }
  if (offset === undefined && subOffset === undefined) return undefined
  throw invalid('Stream-Fork-Offset and Stream-Fork-Sub-Offset need Stream-Forked-From')
}

export function producerOf(headers: IncomingHttpHeaders): Producer | undefined {
  const id = textOf(headers, 'producer-id')
  const epoch = numberOf(headers, 'producer-epoch')
  const seq = numberOf(headers, 'producer-seq')
  if (id === undefined && epoch === undefined && seq === undefined) return undefined
  if (id === undefined || epoch === undefined || seq === undefined) {
    throw invalid('Producer-Id, Producer-Epoch and Producer-Seq must be sent together')
  }
  if (id === '' || Buffer.byteLength(id) > producerIdMax) {
    throw invalid(`Producer-Id must have 1 to ${producerIdMax} bytes`)
  }
  return { id, epoch, seq }
}

export function streamSeqOf(headers: IncomingHttpHeaders): string | undefined {
  return textOf(headers, 'stream-seq')
}

/** Parses an offset that a client got from the server, or -1 for the beginning. */
export function positionOf(offset: string, name: string): StreamPosition {
  const position = offset === '-1' ? beginning : positionOfOffset(offset)
  if (position !== undefined) return position
  throw invalid(`${name} must be an offset that the server has returned, or -1`)
}

/** Returns the topic of a stream by the path of its URL. */
function topicOfUrlPath(path: string): string {
  const [, name] = /\/v1\/stream\/(.+)$/.exec(path) ?? []
  try {
    if (name !== undefined) return topicOfPath(decodeURIComponent(name))
  } catch (error) {
    if (!(error instanceof URIError)) throw error
  }
  throw invalid('Stream-Forked-From must be the path of a stream, such as /v1/stream/name')
}

function numberOf(headers: IncomingHttpHeaders, name: string): number | undefined {
  const text = textOf(headers, name)
  if (text === undefined) return undefined
  const number = /^(0|[1-9]\d{0,15})$/.test(text) ? Number(text) : Number.NaN
  if (Number.isSafeInteger(number)) return number
  throw invalid(
    `The header ${name} must be a whole number of at most 2^53 - 1, without signs or leading zeros`,
  )
}

function textOf(headers: IncomingHttpHeaders, name: string): string | undefined {
  const value = headers[name]
  return Array.isArray(value) ? value.join(', ') : value
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message)
}
