import type { TrimOptions } from '../../../../contract/api/topic-api.js'
import {
  checkTrim,
  checkTrimSequence,
  checkTrimTime,
  exactTrim,
  timeOfTrim,
} from '../../../../contract/arguments/trim-options.js'
import { firstKeptByTime } from '../../../../contract/time/time-trims.js'
import type { PlainLog } from '../../../plain-log.js'
import { existingTopic } from '../../../read/topic-catalog.js'

export interface TrimRequest {
  /** Only a trim by time has this. */
  readonly time: bigint | undefined
  /** Finds the id through which the trim wants to remove events. Holds may end it earlier. */
  readonly findEnd: () => Promise<bigint>
}

/** Checks the arguments of a trim or of its preview. Throws ArgumentError. */
export function trimRequest(log: PlainLog, topic: string, options: TrimOptions): TrimRequest {
  const { store, states, clock, removalTime, lastId } = log.state
  const { readers, byTime } = log.reading
  const exact = exactTrim(options, clock, removalTime.now())
  const before = checkTrim(topic, exact)
  const time = timeOfTrim(before)
  checkTrimTime(exact, clock.now())
  const findEnd = async (): Promise<bigint> => {
    const state = await existingTopic(states, topic)
    const firstKept = await (time === undefined
      ? readers.positions.firstIdAt(topic, before)
      : firstKeptByTime(byTime, topic, time, lastId() + 1n))
    if (before.type === 'sequence' && before.sequence > state.lastSequence + 1) {
      // A former leader may lack the last events.
      await store.confirm()
      checkTrimSequence(before.sequence, state)
    }
    return firstKept - 1n
  }
  return { time, findEnd }
}
