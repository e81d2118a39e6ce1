import type { TopicState } from './topic-state.js'

/**
 * The lowest id that an event of the topic can have now. An event from before the topic was created
 * belongs to a deleted topic of the same name.
 */
export function firstKeptId({ trimmed, record }: Pick<TopicState, 'trimmed' | 'record'>): bigint {
  return record === undefined || record.createdId <= trimmed.id ? trimmed.id + 1n : record.createdId
}
