/** The command line takes 'order-*' for a prefix, but the API takes it for one topic, which then has no events. */
import type { BasicLogApi } from '../api/api.js'
import type { ReadTopics, TopicSelector } from '../api/read-api.js'
import { isOverSeveral } from '../arguments/cursor-topics.js'
import { isGoetheError } from '../errors.js'
import { isFirstCheck, warnOnce, warningText } from '../warnings/warn.js'

export type DescribingLog = Pick<BasicLogApi, 'describe'>

/** For the calls that also take a prefix. */
export function warnOfWildcard(
  log: DescribingLog,
  topics: ReadTopics,
  onWarning?: (text: string) => void,
): void {
  if (Array.isArray(topics)) for (const topic of topics) warnOfWildcard(log, topic, onWarning)
  if (!looksLikePattern(topics)) return
  void warnIfMissing(log, topics, prefixRemedy(topics), onWarning)
}

/** For a redaction that has found nothing. The call waits for this, so a short program and a server's response get the warning too. */
export async function warnOfWildcardRedaction(
  log: DescribingLog,
  topics: TopicSelector,
  onWarning?: (text: string) => void,
): Promise<void> {
  if (!looksLikePattern(topics)) return
  const remedy = `The redaction has found nothing. ${prefixRemedy(topics)}`
  await warnIfMissing(log, topics, remedy, onWarning)
}

export async function warnOfWildcardUnschedule(log: DescribingLog, topic: string): Promise<void> {
  if (!looksLikePattern(topic)) return
  const remedy = `To find the scheduled events of several topics, call scheduled({ prefix: '${topic.slice(0, -1)}' })`
  await warnIfMissing(log, topic, remedy)
}

export function warnOfWildcardRetention(log: DescribingLog, topic: string): void {
  if (looksLikePattern(topic)) void warnIfMissing(log, topic, 'Set the retention of each topic')
}

function prefixRemedy(pattern: string): string {
  return `To select topics by their beginning, pass { prefix: '${pattern.slice(0, -1)}' }`
}

function looksLikePattern(topics: ReadTopics): topics is string {
  return typeof topics === 'string' && topics.endsWith('*') && !isOverSeveral(topics)
}

/** A topic may really have such a name. So this asks the log once for each of them. It never rejects. */
async function warnIfMissing(
  log: DescribingLog,
  topic: string,
  remedy: string,
  onWarning?: (text: string) => void,
): Promise<void> {
  if (!isFirstCheck('GOETHE_NO_WILDCARD', onWarning ?? log, topic)) return
  await log.describe(topic).catch((error: unknown) => {
    if (!isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return
    const message = `The log has no topic '${topic}', and a '*' in a name is no wildcard. ${remedy}`
    warnOnce(onWarning)(warningText('GOETHE_NO_WILDCARD', message))
  })
}
