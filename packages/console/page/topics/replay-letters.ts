import { type Outcome, shortfall } from '../parts/outcome.js'
import { countText, plural } from '../parts/quantity.js'
import { outcomeForWorkers } from '../parts/worker-outcome.js'
import type { CursorName } from '../server/cursors.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { may } from '../server/rights.js'

interface Replayed {
  readonly count: number
  /** The events that are no dead letters, or whose consumers the user may not change. */
  readonly unknown: number
  readonly refused?: { readonly count: number; readonly reason: string }
}

interface WantedLetters {
  readonly consumer?: string
  readonly consumerTopics?: string
  /** The number that the dialog has announced, if it knows it. */
  readonly limit: number | undefined
}

const forbidden = 'belong to consumers for whose topics you lack the permission admin'

/** Gives the dead letters of topics back: all, or only those of one consumer. `consumers` are known to have some. */
export async function replayLetters(
  topics: readonly string[],
  consumers: readonly CursorName[],
  wanted: WantedLetters,
): Promise<Outcome> {
  const { count, unknown, refused } = await replayEach(topics, wanted)
  const text = `${plural(count, 'dead letter')} went back.`
  if (refused)
    return shortfall(`${text} ${plural(refused.count, 'dead letter')} did not. ${refused.reason}.`)
  if (wanted.limit === undefined && unknown > 0 && !may('admin', '*'))
    return shortfall(
      `${text} ${plural(unknown, 'event')} did not. They are no dead letters, or ${forbidden}.`,
    )
  const { limit = 1 } = wanted
  if (count >= limit) return outcomeForWorkers(text, consumers)
  const elsewhere = wanted.consumer === undefined ? forbidden : 'are in another dead-letter topic'
  const share =
    count === 0
      ? 'No dead letter went back. They'
      : `${countText(count)} of ${plural(limit, 'dead letter')} went back. The others`
  return shortfall(`${share} ${elsewhere}, or were retried, discarded or removed meanwhile.`)
}

/** The limit applies to all topics together. */
async function replayEach(topics: readonly string[], wanted: WantedLetters): Promise<Replayed> {
  let sum: Replayed = { count: 0, unknown: 0 }
  for (const topic of topics) {
    const path = pathOf(['v1', 'topics', topic, 'replay'])
    const body = { ...wanted, limit: wanted.limit && wanted.limit - sum.count }
    const { count, unknown, refused } = await call<Replayed>(path, { method: 'POST', body })
    sum = {
      ...sum,
      count: sum.count + count,
      unknown: sum.unknown + unknown,
      ...(refused && { refused: { ...refused, count: refused.count + (sum.refused?.count ?? 0) } }),
    }
    if (sum.count === wanted.limit) break
  }
  return sum
}
