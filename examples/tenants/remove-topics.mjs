/**
 * Deletes some topics of a log for good, with their scheduled events. No other process may use the log meanwhile.
 *
 * @param {import('goethe/core').BasicLogApi} log opened with `holdScheduled: true`
 * @param {(topic: string) => boolean} isUnwanted
 */
export async function removeTopics(log, isUnwanted) {
  let topics = await log.topics()
  while (topics.length > 0) {
    for (const topic of topics.filter(isUnwanted)) await log.deleteTopic(topic)
    topics = await log.topics({ after: topics.at(-1) })
  }

  // `topics()` does not list a topic whose first event is still scheduled.
  let waiting = await log.scheduled('*')
  while (waiting.length > 0) {
    for (const { topic, key } of waiting) if (isUnwanted(topic)) await log.unschedule(topic, key)
    waiting = await log.scheduled('*', { after: waiting.at(-1)?.position })
  }
}
