/** Finds the topics whose trims may leave a state or a read model incomplete. */
import type { BasicLogApi } from '../api/api.js'
import type { EventQuery } from '../api/read-api.js'
import { onlyMarksPlace } from '../cursor/place-markers.js'
import { isOwnTopic } from '../format/own-records.js'
import { literally } from '../read/star-topics.js'

const pageSize = 100

/** The trimmed topics with a prefix. It leaves out those of the server. */
export async function* trimmedTopics(
  log: Pick<BasicLogApi, 'topics'>,
  prefix: string,
): AsyncGenerator<string, void, undefined> {
  for (let after: string | undefined; ;) {
    const page = await log.topics({ prefix, trimmedAfter: 0n, after, limit: pageSize })
    yield* page.filter((topic) => !isOwnTopic(topic))
    if (page.length < pageSize) return
    after = page.at(-1)
  }
}

/**
 * Whether a read model over many topics may need the removed events of one. These may also be queues and journals of
 * workflows, which most read models ignore. With a query, the sign is that the topic still has an event that matches.
 */
export async function mayFeedReadModel(
  log: Pick<BasicLogApi, 'cursors' | 'read'>,
  topic: string,
  match: EventQuery | undefined,
): Promise<boolean> {
  if (match === undefined) return !(await isJournal(log, topic))
  return (await log.read(literally(topic), { match, limit: 1 }).toArray()).length > 0
}

/** True for the journal of workflows, which their sweeps trim. False if the caller may not list its cursors. */
export async function isJournal(
  log: Pick<BasicLogApi, 'cursors'>,
  topic: string,
): Promise<boolean> {
  const cursors = await log.cursors({ topic }).catch(() => [])
  return cursors.some((cursor) => cursor.hold && onlyMarksPlace(cursor))
}
