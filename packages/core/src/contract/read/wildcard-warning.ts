/** The command line takes 'order-*' for a prefix, but the API takes it for one topic, which then has no events. */
import type { BasicLogApi } from '../api/api.js'
import type { ReadTopics } from '../api/read-api.js'
import { isOverSeveral } from '../arguments/cursor-topics.js'
import { isGoetheError } from '../errors.js'
import { isFirstCheck, warnOnce, warningText } from '../warnings/warn.js'

export type DescribingLog = Pick<BasicLogApi, 'describe'>

/** A topic may really have such a name. So this asks the log once for each of them, and no call waits for the answer. */
export function warnOfWildcard(
  log: DescribingLog,
  topics: ReadTopics,
  onWarning?: (text: string) => void,
): void {
  if (Array.isArray(topics)) for (const topic of topics) warnOfWildcard(log, topic, onWarning)
  if (typeof topics !== 'string' || !topics.endsWith('*') || isOverSeveral(topics)) return
  if (!isFirstCheck('GOETHE_NO_WILDCARD', onWarning ?? log, topics)) return
  log.describe(topics).catch((error: unknown) => {
    if (!isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return
    const message =
      `The log has no topic '${topics}', and a '*' in a name is no wildcard. ` +
      `To select topics by their beginning, pass { prefix: '${topics.slice(0, -1)}' }`
    warnOnce(onWarning)(warningText('GOETHE_NO_WILDCARD', message))
  })
}
