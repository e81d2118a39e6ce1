import { type Outcome, shortfall } from '../parts/outcome.js'
import { plural } from '../parts/quantity.js'
import { outcomeForWorkers } from '../parts/worker-outcome.js'
import type { CursorName } from '../server/cursors.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'

interface Replayed {
  readonly count: number
  readonly refused?: { readonly count: number; readonly reason: string }
}

/** Gives the dead letters of a topic back: all, or only those of one consumer. `consumers` are known to have some. */
export async function replayLetters(
  topic: string,
  consumers: readonly CursorName[],
  only: { consumer?: string; consumerTopics?: string } = {},
): Promise<Outcome> {
  const path = pathOf(['v1', 'topics', topic, 'replay'])
  const { count, refused } = await call<Replayed>(path, { method: 'POST', body: only })
  const text = `${plural(count, 'dead letter')} went back.`
  if (refused)
    return shortfall(`${text} ${plural(refused.count, 'dead letter')} did not. ${refused.reason}.`)
  if (count > 0) return outcomeForWorkers(text, consumers)
  return shortfall(
    'No dead letter went back. They were retried, discarded or removed meanwhile, or you lack the permission admin for the topics of their consumers.',
  )
}
