/**
 * Chooses how a seek or a read of a period finds its events. The id of an event tells its time, unless the event is
 * *out of order*: appended with a time of its own, or while the clock was behind the log's last id. So the cheap search
 * by ids is right as long as the topics have no such event. An engine may not know that without a read.
 */
import type { Consistency } from '../api/read-api.js'
import type { CheckedTopics } from '../arguments/position.js'
import { isPromise } from '../support/kinds.js'
import { mergedTopicsMax } from '../tuning.js'
import type { TimeSource } from './time-source.js'

interface Call {
  readonly selector: CheckedTopics
  readonly consistency: Consistency
}

/** The search by time. It gets the topics that have events out of order. */
type ByTime<Result> = (disordered: readonly string[]) => Promise<Result>

/**
 * Searches by ids if the topics have no event out of order, and otherwise by time. The check for such events comes
 * after the search by ids, so it covers all that the search has seen, and an engine can learn the check's result from
 * that search. Without `byId`, the call goes by time in any case. A result from memory needs no promise.
 */
export function inOrderOr<Result>(
  source: TimeSource,
  call: Call,
  byId: (() => Result | Promise<Result>) | undefined,
  byTime: ByTime<Result>,
): Result | Promise<Result> {
  if (byId === undefined || source.lists.orderOf(call.selector) === 'disordered')
    return searchByTime(source, call, byTime)
  const result = byId()
  return isPromise(result)
    ? result.then((value) => keepIfInOrder(source, call, value, byTime))
    : keepIfInOrder(source, call, result, byTime)
}

async function searchByTime<Result>(
  { byId, lists }: TimeSource,
  { selector, consistency }: Call,
  byTime: ByTime<Result>,
): Promise<Result> {
  byId.assertOpen()
  if (consistency === 'linearizable') await byId.confirm()
  return await byTime(await lists.disorderedTopics(selector, mergedTopicsMax + 1))
}

function keepIfInOrder<Result>(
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
