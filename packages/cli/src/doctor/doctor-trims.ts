/**
 * The checks of `goethe doctor` that concern removed events, for any kind of log. It lists the trimmed topics and their
 * projections, because `decide` and rebuilds refuse an incomplete history, and the holds of consumers that make no
 * progress. It also runs the checks of retentions, backfills and dead letters.
 */
import { type EventLogApi, isGoetheError } from '@goethe/core'
import { checkReadTopics, describeTopics } from '@goethe/core/internal/arguments'
import { firstTopic } from '@goethe/core/internal/read'
import { isJournal, trimmedTopics } from '@goethe/core/internal/removal'
import { type Finding, warning } from '@goethe/core/internal/support'
import { shellWord } from '../arguments/command-line.js'
import { messageOf } from '../output/failure.js'
import { listHolds } from '../removal/holding-cursors.js'
import { letterFindings } from './doctor-letters.js'
import { retentionFindings } from './doctor-retentions.js'
import { backfillFindings } from './doctor-backfills.js'

const namedTopicsMax = 20
const namedHoldsMax = 20
const dayMs = 86_400_000

/** Yields nothing if no topic is trimmed, no projection lacks events, all holds move, and no backfill is about to expire. */
export async function* trimFindings(log: EventLogApi): AsyncGenerator<Finding> {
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
    yield* await retentionFindings(log)
    yield* await holdFindings(log)
    yield* await backfillFindings(log)
    yield* await letterFindings(log)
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

async function* projectionFindings(log: EventLogApi, hasTrims: boolean): AsyncGenerator<Finding> {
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

async function holdFindings(log: EventLogApi): Promise<Finding[]> {
  const before = new Date(Date.now() - dayMs)
  const unmoved = (await listHolds(log, undefined)).filter(
    ({ running, paused, updatedAt, oldestWaitingAt = before }) =>
      !running && !paused && updatedAt < before && oldestWaitingAt < before,
  )
  return unmoved
    .slice(0, namedHoldsMax)
    .map(({ topic, consumer }) =>
      warning(
        'holds',
        `Consumer '${consumer}' of ${describeTopics(topic)} has not moved for over a day, and keeps its waiting events from trims and retention.`,
        `If you have retired it, run goethe delete ${shellWord(topic)} --consumer ${shellWord(consumer)}.`,
      ),
    )
}

async function trimmedIn(log: EventLogApi, prefix: string, countMax: number): Promise<string[]> {
  const topics: string[] = []
  for await (const topic of trimmedTopics(log, prefix)) {
    if (!(await isJournal(log, topic)) && topics.push(topic) === countMax) break
  }
  return topics
}
