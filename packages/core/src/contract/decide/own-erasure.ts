/**
 * Lets a client drop the cached states of `decide` and `fold` after its own redactions and deletions, without importing
 * the code of that cache.
 */
import type { TopicSelector } from '../api/read-api.js'

// A property reaches through the proxies of wrappers, so these share the states and their bounds.
export const statesOfLog: unique symbol = Symbol.for('@goethe/core/kept-states')

interface Keeper {
  [statesOfLog]?: { noteErasure(topics: TopicSelector): void }
}

/** Drops the kept states of these topics when the call ends. A failed call may have erased events too. */
export function erasing<Result>(
  log: object,
  topics: TopicSelector,
  call: Promise<Result>,
): Promise<Result> {
  return call.finally(() => (log as Keeper)[statesOfLog]?.noteErasure(topics))
}
