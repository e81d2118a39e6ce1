/**
 * Turns checked appends into the JSON request of `write` in append.sql. The payloads of all events go into one byte array
 * beside it, and each event names its offset there.
 *
 * A part is what one append adds to one topic, with its conditions. An `appendAll` has several parts. The request lists the
 * parts of all appends in a row, and `counts` says how many belong to each append.
 */
import {
  type AppendPart,
  givenTimesOf,
  hasEventKeys,
  type CheckedConflict,
} from '@goethe/core/internal/append'
import { readsTopic } from '@goethe/core/internal/arguments'
import { futureTimeMsMax, msOfTime, producerResultsMax } from '@goethe/core/internal/basics'
import { unlimitedTopicsOf } from '@goethe/core/internal/history'
import { Payloads, rowOf } from '../database/event-rows.js'
import { textOfId } from '../database/ids.js'
import { searchOf } from '../database/search.js'
import type { AppendRequest } from '../operations/statements.js'
import { rowOfChanges } from '../schedule/changes.js'
import type { CheckedAppend } from './append-check.js'

export interface WriteRequest {
  readonly request: AppendRequest
  readonly payloads: Uint8Array
}

interface RequestOptions {
  /** The time of the database. Only appends for which `hasCron` is true need it. */
  readonly nowMs?: number | undefined
  /** Sends the keys of events as they were given, so that the error of a COMMIT can name one. */
  readonly namesKeys?: boolean
}

/** What the parts of one append share. */
interface AppendFacts {
  readonly isLookUp: boolean
  readonly hasKeys: boolean
  readonly sequences: ProducerSequences | undefined
}

export function writeRequestOf(
  appends: readonly CheckedAppend[],
  options: RequestOptions = {},
): WriteRequest {
  const payloads = new Payloads()
  const rows: object[] = []
  const counts: number[] = []
  for (const { parts: given } of appends) {
    const parts = withPlainDigest(given)
    counts.push(parts.length)
    const facts: AppendFacts = {
      // A call with an idempotency key and without events only looks the key up, whatever its conditions say.
      isLookUp: isKeyLookUp(parts),
      hasKeys: hasEventKeys(parts),
      sequences: parts[0]!.producer && new ProducerSequences(),
    }
    for (const part of parts) rows.push(rowOfPart(part, payloads, facts, options))
  }
  return {
    request: { parts: rows, counts, aheadMsMax: futureTimeMsMax },
    payloads: payloads.joined(),
  }
}

export function isKeyLookUp(parts: readonly AppendPart[]): boolean {
  return parts[0]!.idempotency !== undefined && parts.every(({ payloads }) => payloads.length === 0)
}

/** The SQL compares one digest for each part, so the look-up of a decision gets a last part for its second digest. */
function withPlainDigest(parts: readonly AppendPart[]): readonly AppendPart[] {
  const { key } = parts[0]!
  if (key?.plainDigest === undefined || !isKeyLookUp(parts)) return parts
  return [...parts, { ...parts[0]!, key: { ...key, digest: key.plainDigest } }]
}

/** The SQL type `part`, which steps/1/events.sql declares. */
function rowOfPart(
  part: AppendPart,
  payloads: Payloads,
  { isLookUp, hasKeys, sequences }: AppendFacts,
  { nowMs, namesKeys }: RequestOptions,
): object {
  const { topic, attributes, producer, times, changes } = part
  const time = givenTimesOf(part)?.[1]
  const expect = isLookUp ? undefined : part.expect
  const unless = isLookUp ? undefined : part.unless
  const shift = payloads.length
  const events = part.payloads.map((payload, index) => {
    const row = rowOf(attributes?.[index], payloads.length - shift, payload.length)
    payloads.add(payload)
    // dating.sql describes this field.
    if (times !== undefined) row[7] = times[index] === undefined ? null : msOfTime(times[index])
    return row
  })
  const sequence = sequences?.add(part)
  const mustExist = expect === 'exists'
  return {
    topic,
    events,
    shift,
    time: time === undefined ? undefined : textOfId(time),
    last_sequence: expect === 'empty' ? 0 : typeof expect === 'number' ? expect : undefined,
    last_id: typeof expect === 'bigint' ? textOfId(expect) : undefined,
    must_exist: mustExist || undefined,
    unless: unless && conditionOf(topic, unless),
    after: unless && textOfId(unless.after),
    must_outlast: unless && mustExist && unless.after > 0n && readsTopic(unless.selector, topic),
    key: part.key?.tag,
    digest: part.key?.digest,
    has_keys: hasKeys || undefined,
    given_keys: namesKeys ? part.keys?.map(({ key }) => key) : undefined,
    producer: producer?.id,
    producer_sequence: producer?.sequence,
    follows: sequence?.previous,
    forget_from: producer && producer.sequence - producerResultsMax,
    forget_through: sequence?.forgetThrough,
    changes: changes && rowOfChanges(changes, payloads, shift, nowMs),
  }
}

/** The first and the last sequence that each producer uses in each topic of one append. */
class ProducerSequences {
  readonly #ranges = new Map<string, { first: number; last: number }>()

  add({ topic, producer }: AppendPart): { previous: number | undefined; forgetThrough: number } {
    const { id, sequence, forgetEarlier } = producer!
    const name = `${topic}:${id}`
    const { first = sequence, last: previous } = this.#ranges.get(name) ?? {}
    this.#ranges.set(name, { first, last: sequence })
    // A repetition of this append needs the results of all its parts.
    const forgetThrough = Math.max(forgetEarlier ? first - 1 : -1, sequence - producerResultsMax)
    return { previous, forgetThrough }
  }
}

/**
 * The search of an `unless`. With `needsAll`, the append also fails if events may be missing: the `unlimited` topics
 * must have no retention, or with `untrimmed` none may lack its first event. The schema of release 0.14 ignores both.
 */
function conditionOf(topic: string, unless: CheckedConflict): object {
  // With `true`, the search leaves out the dead letters of events in the same topics.
  const search = searchOf(unless.selector, unless.query, true)
  if (!unless.needsAll) return search
  const unlimited = unlimitedTopicsOf(topic, unless)
  return unlimited ? { unlimited, ...search } : { untrimmed: true, ...search }
}
