/** Lists the trimmed topics and their projections, because commands and rebuilds refuse an incomplete history. */
import { type EventLogApi, isGoetheError } from '@goethe/core'
import {
  type Finding,
  checkReadTopics,
  firstTopic,
  isJournal,
  trimmedTopics,
  warning,
} from '@goethe/core/internal'
import { messageOf } from '../output/failure.js'

type Log = Pick<EventLogApi, 'topics' | 'cursors' | 'projections'>

const namedTopicsMax = 20

/** Yields nothing if no topic is trimmed and no projection lacks events. */
export async function* trimFindings(log: Log): AsyncGenerator<Finding> {
  try {
    const topics = await trimmedIn(log, '', namedTopicsMax + 1)
    if (topics.length > 0) {
      const more = topics.length > namedTopicsMax ? ' and more' : ''
      yield warning(
        'trims',
        `These topics lack their first events: ${topics.slice(0, namedTopicsMax).join(', ')}${more}.`,
        "That is normal for a queue. But decide, fold and Emmett refuse such a topic without 'match' or 'skipTrimmed'.",
      )
    }
    yield* projectionFindings(log, topics.length > 0)
  } catch (error) {
    yield* notListed(error)
  }
}

/** Rethrows a bug. Other findings tell of missing permissions. */
export function notListed(error: unknown): Finding[] {
  if (!isGoetheError(error)) throw error
  if (error.code === 'GOETHE_FORBIDDEN') return []
  return [
    warning('trims', `${messageOf(error)}.`, 'Remove the cause, and run goethe doctor again.'),
  ]
}

async function* projectionFindings(log: Log, hasTrims: boolean): AsyncGenerator<Finding> {
  for (const { name, topics, state, lastError } of await log.projections()) {
    const problem = state === 'ok' ? undefined : lastError?.message
    if (problem?.includes('skipTrimmed')) {
      yield warning('projection', `${problem}.`, 'Deploy the projection with that change.')
      continue
    }
    if (!hasTrims) continue
    const selector = checkReadTopics(topics)
    const [topic] =
      selector.type === 'prefix'
        ? await trimmedIn(log, selector.prefix, 1)
        : [await firstTopic(log, topics, { trimmedAfter: 0n })]
    if (topic === undefined) continue
    yield warning(
      'projection',
      `Projection '${name}' reads the trimmed topic ${topic}, so a rebuild may lack events.`,
      "Before you raise its 'version', check that the remaining events are enough, and pass 'skipTrimmed'.",
    )
  }
}

async function trimmedIn(log: Log, prefix: string, countMax: number): Promise<string[]> {
  const topics: string[] = []
  for await (const topic of trimmedTopics(log, prefix)) {
    if (!(await isJournal(log, topic)) && topics.push(topic) === countMax) break
  }
  return topics
}
