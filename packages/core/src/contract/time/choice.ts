import type { Consistency } from '../api/read-api.js'
import type { CheckedTopics } from '../arguments/position.js'
import { mergedTopicsMax } from '../tuning.js'
import type { TimeSource } from './time-source.js'

/**
 * Answers by ids if the topics have no event out of order, and otherwise by time. The check comes after the answer by
 * ids, so it covers all that this has seen, and an engine can learn its result from that answer. Without `byId`, the
 * call goes by time in any case.
 */
export async function inOrderOr<Result>(
  source: TimeSource,
  { selector, consistency }: { selector: CheckedTopics; consistency: Consistency },
  byId: (() => Result | Promise<Result>) | undefined,
  byTime: (disordered: readonly string[]) => Promise<Result>,
): Promise<Result> {
  const { lists } = source
  const find = (): Promise<readonly string[]> =>
    lists.disorderedTopics(selector, mergedTopicsMax + 1)
  if (byId === undefined || lists.orderOf(selector) === 'disordered') {
    source.byId.assertOpen()
    if (consistency === 'linearizable') await source.byId.confirm()
    return await byTime(await find())
  }
  const result = await byId()
  if (lists.orderOf(selector) === 'ordered') return result
  const disordered = await find()
  return disordered.length === 0 ? result : await byTime(disordered)
}
