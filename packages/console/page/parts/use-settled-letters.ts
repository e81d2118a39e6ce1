import { useAnswer } from './use-answer.js'
import { type ConsumerWork, workPath } from '../server/consumer-work.js'
import { replayConsumer } from '../server/dead-letter.js'
import { maySeeCursors } from '../server/rights.js'

const rangesMax = 1000
const refreshMs = 5000

interface SettledLetters {
  /** False until the server has answered. */
  readonly isKnown: boolean
  /** The first sequence from this one on that is neither retried nor discarded, as far as the user may know. */
  readonly firstOpen: (sequence: number) => number
}

export function useSettledLetters(topic: string | undefined): SettledLetters {
  const mayAsk = topic !== undefined && maySeeCursors(topic)
  const path = mayAsk ? workPath({ topic, consumer: replayConsumer }, rangesMax) : undefined
  const { result, problem } = useAnswer<ConsumerWork>(path, { everyMs: refreshMs })
  return {
    isKnown: !mayAsk || (result ?? problem) !== undefined,
    firstOpen: (sequence) =>
      (result?.handled ?? []).reduce(
        (at, { from, to }) => (from <= at && at <= to ? to + 1 : at),
        sequence,
      ),
  }
}
