/**
 * Turns the outcome of an append, as `write` in append.sql returns it, into receipts or an error. If an idempotency key or
 * a producer's sequence was used before, the database only reports that use. This file decides whether the append is a
 * repetition, which gets its first receipts, or a conflict.
 *
 * A part is what one append adds to one topic, with its conditions. An `appendAll` has several parts.
 */
import type { Durability, Receipt } from '@goethe/core/internal/api'
import {
  type AppendPart,
  AppendReceipt,
  conflictWith,
  contentOfTags,
  deletedSince,
  eventKeyConflict,
  givenTimesOf,
  hasEventKeys,
  inFuture,
  isSameContent,
  keyConflict,
  partlyRepeated,
  sequenceRefusal,
  unmetExpectation,
  unorderedParts,
} from '@goethe/core/internal/append'
import { GoetheError } from '@goethe/core/internal/basics'
import { incompleteState } from '@goethe/core/internal/history'
import type { StoredRange } from '../operations/log.js'
import { isKeyLookUp } from './write-request.js'

/**
 * The last event of the first use. `hasDigest` says whether its content is that of this part; null if it is redacted.
 */
type IdempotencyKeyUse = readonly [
  lastId: string,
  lastSequence: number,
  tags: readonly string[],
  hasDigest: boolean | null,
]
type ProducerState = readonly [lastSequence: number | null, result: StoredRange | null]

/** Lists have an element for each part. `part` is the index of the part whose condition has failed. */
export type Outcome =
  | { readonly stored: readonly StoredRange[] }
  | { readonly keys: readonly (IdempotencyKeyUse | null)[] }
  | { readonly producers: readonly ProducerState[] }
  | { readonly part: number; readonly now: string }
  | { readonly part: number; readonly end: readonly [id: string, sequence: number] }
  | {
      readonly part: number
      readonly conflict: readonly [id: string, topic: string, type: string | null]
    }
  | { readonly part: number; readonly deleted: true }
  | { readonly part: number; readonly incomplete: true }
  /** Only a transaction gets the `key` of the event with this index. */
  | { readonly part: number; readonly event: number; readonly key: string | null }

/** The range of a part without events. */
export const emptyRange: StoredRange = ['0', 0, 0]

export function resultOf(
  parts: readonly AppendPart[],
  outcome: Outcome,
  durability: Durability,
): Receipt[] | GoetheError {
  if ('part' in outcome) return refusalOf(parts[outcome.part]!, outcome)
  if ('stored' in outcome && hasEventKeys(parts))
    return keyedReceipts(parts, outcome.stored, durability)
  const ranges =
    'stored' in outcome
      ? outcome.stored
      : 'keys' in outcome
        ? rangesOfIdempotencyKeys(parts, outcome.keys)
        : rangesOfProducers(parts, outcome.producers)
  if (ranges instanceof GoetheError) return ranges
  const repeated = !('stored' in outcome)
  return parts.map(({ topic }, index) => {
    const [firstId, firstSequence, count] = ranges[index]!
    return new AppendReceipt(topic, BigInt(firstId), firstSequence, count, durability, repeated)
  })
}

/** A part is repeated if all its events were skipped. One that has only scheduled is repeated if all parts are. */
function keyedReceipts(
  parts: readonly AppendPart[],
  ranges: readonly StoredRange[],
  durability: Durability,
): Receipt[] {
  const hasNews = ranges.some(([, , count]) => count > 0)
  return parts.map(({ topic, keys }, index) => {
    const [firstId, firstSequence, count] = keys === undefined ? emptyRange : ranges[index]!
    const repeated = keys === undefined ? !hasNews : count === 0
    return new AppendReceipt(topic, BigInt(firstId), firstSequence, count, durability, repeated)
  })
}

function refusalOf(part: AppendPart, outcome: Extract<Outcome, { part: number }>): GoetheError {
  const { topic, expect, unless, keys } = part
  if ('now' in outcome) return inFuture(topic, givenTimesOf(part)![1] - BigInt(outcome.now))
  if ('event' in outcome) return eventKeyConflict(topic, outcome.key ?? keys![outcome.event]!.key)
  if ('end' in outcome)
    return unmetExpectation(topic, expect!, BigInt(outcome.end[0]), outcome.end[1])
  if ('incomplete' in outcome) return incompleteState(topic)
  if ('deleted' in outcome) return deletedSince(topic, unless!.after)
  const [id, ofTopic, type] = outcome.conflict
  return conflictWith(topic, { id: BigInt(id), topic: ofTopic, type: type ?? undefined })
}

/** One use is enough for a repetition, because trims may have removed the other parts. */
function rangesOfIdempotencyKeys(
  parts: readonly AppendPart[],
  uses: readonly (IdempotencyKeyUse | null)[],
): StoredRange[] | GoetheError {
  // A call with a key and without events only asks for the first receipt, so it has no content to compare.
  const isLookUp = isKeyLookUp(parts)
  const ranges: StoredRange[] = []
  // The look-up of a decision may send a second digest in a further part. It conflicts if the use has neither.
  if (uses.length > parts.length && uses[0]?.[3] === false && uses.at(-1)?.[3] === false)
    return keyConflict(parts[0]!.topic, parts[0]!.idempotency!.idempotencyKey)
  for (const [index, use] of uses.slice(0, parts.length).entries()) {
    if (use === null) {
      ranges.push(emptyRange)
      continue
    }
    const { topic, key } = parts[index]!
    const [lastId, lastSequence, tags, hasDigest] = use
    const first = contentOfTags(tags)
    if (!isLookUp && !(hasDigest ?? isSameContent(first, key!)))
      return keyConflict(topic, parts[0]!.idempotency!.idempotencyKey)
    const before = first.count - 1
    ranges.push([String(BigInt(lastId) - BigInt(before)), lastSequence - before, first.count])
  }
  return ranges
}

/** At least one part does not have the next sequence of its producer. */
function rangesOfProducers(
  parts: readonly AppendPart[],
  states: readonly ProducerState[],
): StoredRange[] | GoetheError {
  const ranges: StoredRange[] = []
  const taken = new Map<string, number>()
  for (const [index, [storedLast, result]] of states.entries()) {
    const { topic, producer } = parts[index]!
    const { id, sequence } = producer!
    const before = taken.get(`${topic}:${id}`)
    const last = before ?? storedLast
    if (last === null || sequence === last + 1) taken.set(`${topic}:${id}`, sequence)
    else if (before !== undefined) return unorderedParts(topic, id, sequence, before)
    else if (result === null) return sequenceRefusal(topic, id, sequence, last + 1)
    else ranges.push(result)
  }
  return ranges.length === parts.length ? ranges : partlyRepeated()
}
