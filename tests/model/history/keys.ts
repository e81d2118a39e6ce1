/** Judges appends with an idempotency key. Each has its own events, and a fingerprint that others share. */
import type { Receipt } from '@goethe/core'
import { check } from '../check.js'
import type { Append, History } from './history.js'
import { mayBeBefore } from './span.js'

/** Checks that no earlier append with the key of a stored one still had an event. */
export function judgeKeyStored(history: History, call: Append): void {
  const [own] = call.firstEvents
  for (const { last } of own ? usesOf(history, call) : []) {
    const isFree = last.id > own!.id || mayBeBefore(last.removed, call.span)
    check('Retries are safe', isFree, own, 'has the key of', last)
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
  const isExplained = uses.some(({ entry, first, last }) => {
    const { length } = entry.payloads
    const sameness = [entry.fingerprint === fingerprint]
    if (mayBeBefore(last.redacted, call.span)) sameness.push(length === payloads.length)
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
  return history.appends.flatMap(({ entries: [entry], firstEvents: [first], span }) => {
    if (span === call.span || first?.topic !== topic || entry!.idempotencyKey !== idempotencyKey)
      return []
    return { entry: entry!, first, last: history.events.findLast(({ stored }) => stored === span)! }
  })
}
