/** The conditions of an append, as queries, headers and bodies have them. */
import {
  type AppendConditions,
  type ConflictingEvents,
  type EventQuery,
  type Expectation,
  GoetheError,
  type ReadTopics,
} from '@goethe/core'
import { needsAllKey } from '@goethe/core/internal/api'
import type { FastifyRequest } from 'fastify'
import { parseEventTime } from '../parameters/position.js'

interface CommonConditions {
  expect?: string
  producerId?: string
  producerSequence?: number
  time?: string
}

/** The conditions of an append to one topic. The conflicting events are one item of a query. */
export interface QueryConditions extends CommonConditions {
  unlessType?: string[]
  unlessTag?: string[]
  /** A topic, or '*'. */
  unlessIn?: string
  unlessPrefix?: string
  unlessAfter?: string
}

/** The condition `unless` in a body. */
export interface ConflictJson {
  match?: EventQuery
  in?: ReadTopics
  after?: string
}

/** The conditions of an entry of an append to several topics. */
export interface EntryConditions extends CommonConditions {
  unless?: ConflictJson & { needsAll?: boolean }
  keepRecords?: boolean
}

/** Relative times refer to `now`. Throws GOETHE_INVALID_ARGUMENT. */
export function conditionsOfQuery(
  request: FastifyRequest<{ Querystring: QueryConditions }>,
  now: bigint,
): AppendConditions & { time?: bigint | Date | undefined } {
  const unless = conflictOfQuery(request.query)
  return { ...commonConditions(withHeaders(request), now), ...(unless && { unless }) }
}

/** Relative times refer to `now`. Throws GOETHE_INVALID_ARGUMENT. */
export function conditionsOfEntry(
  { unless, keepRecords, ...conditions }: EntryConditions,
  now: bigint,
): AppendConditions & { time?: bigint | Date | undefined } {
  const common = { ...commonConditions(conditions, now), keepRecords }
  if (unless === undefined) return common
  const { needsAll, ...conflict } = unless
  return {
    ...common,
    unless: { ...conflictOfJson(conflict), ...(needsAll && { [needsAllKey]: true }) },
  }
}

export function conflictOfJson({ after, ...events }: ConflictJson): ConflictingEvents {
  return { ...events, ...(after !== undefined && { after: BigInt(after) }) }
}

function conflictOfQuery({
  unlessType: types,
  unlessTag: tags,
  unlessIn: topic,
  unlessPrefix: prefix,
  unlessAfter: after,
}: QueryConditions): ConflictingEvents | undefined {
  if ([types, tags, topic, prefix, after].every((value) => value === undefined)) return undefined
  if (topic !== undefined && prefix !== undefined) {
    throw invalid("'unlessIn' and 'unlessPrefix' cannot be combined; pass one of them")
  }
  return {
    match: { types, tags },
    in: prefix === undefined ? topic : { prefix },
    after: after === undefined ? undefined : BigInt(after),
  }
}

/** Fills conditions that the query lacks from the headers. */
function withHeaders({
  query,
  headers,
}: FastifyRequest<{ Querystring: QueryConditions }>): CommonConditions {
  const header = (name: string): string | undefined => {
    const value = headers[`goethe-${name}`]
    return Array.isArray(value) ? value[0] : value
  }
  const expect = query.expect ?? header('expect')
  const producerId = query.producerId ?? header('producer-id')
  const producerSequence = query.producerSequence ?? sequenceOf(header('producer-sequence'))
  const time = query.time ?? header('time')
  return {
    ...(expect !== undefined && { expect }),
    ...(producerId !== undefined && { producerId }),
    ...(producerSequence !== undefined && { producerSequence }),
    ...(time !== undefined && { time }),
  }
}

/** As strict as the query, because `Number` would turn an empty text into 0. */
function sequenceOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  if (/^\d{1,16}$/.test(text)) return Number(text)
  throw invalid(`'producerSequence' is '${text.slice(0, 60)}', but should be a whole number from 0`)
}

function commonConditions(
  { expect, producerId, producerSequence, time }: CommonConditions,
  now: bigint,
): AppendConditions & { time?: bigint | Date | undefined } {
  if ((producerId === undefined) !== (producerSequence === undefined)) {
    throw invalid("'producerId' and 'producerSequence' must be set together")
  }
  return {
    ...(expect !== undefined && { expect: expectationOf(expect) }),
    ...(producerId !== undefined && {
      producer: { id: producerId, sequence: producerSequence! },
    }),
    ...(time !== undefined && { time: parseEventTime('time', time, now) }),
  }
}

function expectationOf(text: string): Expectation {
  if (text === 'empty' || text === 'exists') return text
  const [, sequence] = /^seq:(\d{1,16})$/.exec(text) ?? []
  if (sequence !== undefined) return Number(sequence)
  if (/^\d{1,20}$/.test(text)) return BigInt(text)
  throw invalid(
    `'expect' is '${text.slice(0, 60)}', but should be exists, empty, an id, or seq:<sequence>`,
  )
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message)
}
