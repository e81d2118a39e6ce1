import type { Selector } from '../parts/selector.js'
import { useAnswer } from '../parts/use-answer.js'

/** A text that changes with each trim, redaction and deletion in these topics. */
export function useRemovals({ topic, prefix = '' }: Selector, everyMs: number): string | undefined {
  // An empty prefix stands for all topics, and `pathOf` would leave it out.
  const path = `v1/history?${new URLSearchParams(topic === undefined ? { prefix } : { topic })}`
  return useAnswer<{ removals?: string }>(path, { everyMs }).result?.removals
}
