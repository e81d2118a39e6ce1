import type { Consistency } from '../api/read-api.js'
import type { CheckedTopics } from '../arguments/position.js'
import { isPromise } from '../support/kinds.js'
import { mergedTopicsMax } from '../tuning.js'
import type { TimeSource } from './time-source.js'

interface Call {
  readonly selector: CheckedTopics
  readonly consistency: Consistency
}

type ByTime<Result> = (disordered: readonly string[]) => Promise<Result>

/**
 * Answers by ids if the topics have no event out of order, and otherwise by time. The check comes after the answer by
 * ids, so it covers all that this has seen, and an engine can learn its result from that answer. Without `byId`, the
 * call goes by time in any case. An answer from memory needs no promise.
 */
export function inOrderOr<Result>(
  source: TimeSource,
  call: Call,
  byId: (() => Result | Promise<Result>) | undefined,
  byTime: ByTime<Result>,
): Result | Promise<Result> {
  if (byId === undefined || source.lists.orderOf(call.selector) === 'disordered')
    return atOnce(source, call, byTime)
  const result = byId()
  return isPromise(result)
    ? result.then((value) => checked(source, call, value, byTime))
    : checked(source, call, result, byTime)
}

async function atOnce<Result>(
  { byId, lists }: TimeSource,
  { selector, consistency }: Call,
  byTime: ByTime<Result>,
): Promise<Result> {
  byId.assertOpen()
  if (consistency === 'linearizable') await byId.confirm()
  return await byTime(await lists.disorderedTopics(selector, mergedTopicsMax + 1))
}

function checked<Result>(
  { lists }: TimeSource,
  { selector }: Call,
  result: Result,
  byTime: ByTime<Result>,
): Result | Promise<Result> {
  if (lists.orderOf(selector) === 'ordered') return result
  return lists
    .disorderedTopics(selector, mergedTopicsMax + 1)
    .then((disordered) => (disordered.length === 0 ? result : byTime(disordered)))
}
