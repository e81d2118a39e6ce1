/**
 * Computes the floors of topics. A trim removes only the start of a topic, so events whose times are out of order can
 * outlast the age of its retention. The floor is the millisecond before which reads by time leave those out.
 */
import type { TopicRecord } from '../../contract/format/topic-record.js'
import type { RetentionTime } from '../../contract/removal/retention-time.js'
import { mergedTopicsMax } from '../../contract/tuning.js'
import type { TopicStates } from '../state/topic-state.js'
import type { Store } from '../store/store.js'
import { topicRecords } from '../store/topic-records.js'

export interface FloorParts {
  readonly store: Store
  readonly states: TopicStates
  readonly time: RetentionTime
  /** A floor removes nothing, so it need not doubt the time for which the log was closed. */
  readonly removalTime: RetentionTime
}

/** The floor of a topic that has events out of order. */
export function floorOf(
  { time, removalTime }: FloorParts,
  record: TopicRecord | undefined,
): number | undefined {
  const ageMs = record?.retention?.ageMs
  return ageMs === undefined ? undefined : time.floorOfAge(ageMs, removalTime.now())
}

export async function topicFloors(
  parts: FloorParts,
  topics: readonly string[],
): Promise<Map<string, number>> {
  const { store, states } = parts
  const floors = new Map<string, number>()
  const add = (topic: string, record: TopicRecord | undefined): void => {
    const ms = floorOf(parts, record)
    if (ms !== undefined) floors.set(topic, ms)
  }
  const unknown: string[] = []
  for (const topic of topics) {
    const state = states.peek(topic)
    if (state === undefined) unknown.push(topic)
    else add(topic, state.record)
  }
  // The states of so many topics would push others out of memory.
  if (unknown.length > mergedTopicsMax)
    for (const [topic, record] of await topicRecords(store, unknown)) add(topic, record)
  else for (const topic of unknown) add(topic, (await states.load(topic)).record)
  return floors
}
