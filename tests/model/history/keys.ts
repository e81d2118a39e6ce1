/** Judges appends with an idempotency key. Each has its own events, and a fingerprint that others share. */
import type { Receipt } from '@goethe/core'
import { check } from '../check.js'
import type { Append, History } from './history.js'
import { type Span, isBefore, mayBeBefore } from './span.js'
import type { StoredEvent } from './stored-event.js'

/** Checks that no earlier append with the key of a stored one still had an event. */
export function judgeKeyStored(history: History, call: Append): void {
  const [own] = call.firstEvents
  for (const { last } of own ? usesOf(history, call) : []) {
    const isFree = last.id > own!.id || mayBeBefore(last.removed, call.span)
    check('Retries are safe', isFree, own, 'has the key of', last)
  }
  for (const other of own ? othersOf(history, call) : []) {
    const isFree = other.id > own!.id || mayBeBefore(other.removed, call.span)
    check('Retries are safe', isFree, own, 'repeats the decision of', other)
  }
}

/** Whether the key explains why a call has stored nothing. Fails if the key demands another answer. */
export function isAnsweredByKey(
  history: History,
  call: Append,
  answer: string | readonly Receipt[],
): boolean {
  const { topic: topics, fingerprint, payloads, idempotencyKey } = call.entries[0]!
  if (idempotencyKey === undefined) return false
  const uses = usesOf(history, call).filter(({ last }) => last.mayBeIn({ topics }, call.span))
  if (typeof answer !== 'string' && answer[0]!.count === 0) {
    const isRight =
      !uses.some(({ last }) => last.mustBeIn({ topics }, call.span)) &&
      othersOf(history, call).some(
        (other) =>
          other.id === answer[1]!.firstId && other.mayBeIn({ topics: other.topic }, call.span),
      )
    check('Retries are safe', isRight, call.entries, 'got', answer)
    return true
  }
  const isExplained = uses.some(({ entry, first, last, parts }) => {
    const { length } = entry.payloads
    const sameness = [entry.fingerprint === fingerprint]
    if (mayBeBefore(last.redacted, call.span))
      sameness.push(length === payloads.length && parts === call.entries.length)
    if (typeof answer === 'string') return sameness.includes(false)
    const { firstId, firstSequence, count } = answer[0]!
    return (
      sameness.includes(true) &&
      firstId === first.id &&
      firstSequence === first.sequence &&
      count === length
    )
  })
  const mustExplain =
    typeof answer !== 'string' || uses.some(({ last }) => last.mustBeIn({ topics }, call.span))
  check('Retries are safe', isExplained || !mustExplain, call.entries, 'got', answer)
  return isExplained
}

/** The other stored appends with the key of a call. */
function usesOf(history: History, call: Append) {
  const { topic, idempotencyKey } = call.entries[0]!
  if (idempotencyKey === undefined) return []
  return usesOfKey(history, topic, idempotencyKey).filter(({ span }) => span !== call.span)
}

/** The events that other decisions with the key of a call have stored in its second topic. */
function othersOf(history: History, call: Append): StoredEvent[] {
  return usesOf(history, call).flatMap(({ other }) =>
    other && other.topic === call.entries[1]?.topic ? other : [],
  )
}

/** Only decisions have a key and two entries, each with one event. */
export function usesOfKey(history: History, topic: string, idempotencyKey: string) {
  return history.appends.flatMap(({ entries, firstEvents: [first, other], span }) => {
    const [entry, parts] = [entries[0]!, entries.length]
    if (first?.topic !== topic || entry.idempotencyKey !== idempotencyKey) return []
    const last = parts > 1 ? first : history.events.findLast(({ stored }) => stored === span)!
    return { entry, parts, first, last, other, span }
  })
}

/** Whether retention may stop at or before an event, because of an idempotency key. No run lasts a day. */
export function mayFollowKey(history: History, event: StoredEvent, call: Span): boolean {
  const keyed = history.appends.filter(({ entries }) => entries[0]!.idempotencyKey !== undefined)
  const spans = new Set(keyed.map(({ span }) => span))
  return history
    .of(event.topic)
    .some(
      ({ id, stored, removed }) => id <= event.id && spans.has(stored) && !isBefore(removed, call),
    )
}
