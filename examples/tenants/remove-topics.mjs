/**
 * Deletes some topics of a log for good, with their scheduled events. No other process may use the log meanwhile.
 *
 * @param {import('goethe/core').BasicLogApi} log opened with `holdScheduled: true`
 * @param {(topic: string) => boolean} isUnwanted
 */
export async function removeTopics(log, isUnwanted) {
  for (const topic of await log.topics()) if (isUnwanted(topic)) await log.deleteTopic(topic)

  // `topics()` does not list a topic whose first event is still scheduled.
  for (const { topic, key } of await log.scheduled('*'))
    if (isUnwanted(topic)) await log.unschedule(topic, key)
}
