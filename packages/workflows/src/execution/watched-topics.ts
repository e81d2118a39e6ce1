/**
 * Guards `waitFor` against retention. A wait also finds the events from before it, which no hold protects. A retention
 * by age can be longer than any run, but a burst of events reaches one by `count` or `bytes` at once. So a worker
 * refuses to watch a topic with such a retention, and its waits notice one that is set later.
 */
import { ArgumentError, type BasicLogApi, type ReadTopics } from '@goethe/core'
import { completenessOf } from '@goethe/core/internal/history'
import { literally, lostTopic } from '@goethe/core/internal/read'

export async function checkWatched(log: BasicLogApi, topic: string): Promise<void> {
  if (!(await hasSizeLimit(log, literally(topic)))) return
  throw new ArgumentError(
    `The watched topic '${topic}' has a retention by 'count' or 'bytes', which may remove an event before a run waits for ` +
      "it. Keep its events by an 'ageMs' that is longer than your runs, or pass 'skipTrimmed: true' to work()",
  )
}

/** The reason to hold a wait that has just found no event after this id, if such a retention may have removed it. */
export async function reasonToHoldWait(
  log: BasicLogApi,
  topics: readonly string[],
  after: bigint,
): Promise<string | undefined> {
  if (!(await hasSizeLimit(log, topics))) return undefined
  for (const topic of topics) {
    if ((await lostTopic(log, topic, { trimmedAfter: after })) === undefined) continue
    if (!(await hasSizeLimit(log, literally(topic)))) continue
    return (
      `The watched topic '${topic}' has a retention by 'count' or 'bytes', and has lost events that this run may wait for. ` +
      "If its event is among them, cancel the run, or append the event again before the wait's timeout. Then remove that " +
      "retention, or pass 'skipTrimmed: true' to work()"
    )
  }
  return undefined
}

async function hasSizeLimit(log: BasicLogApi, topics: ReadTopics): Promise<boolean> {
  const { removals } = await log.history({ of: topics })
  return completenessOf(removals)?.retention === 'size'
}
