/** Tells the operator when instances of a client of the original protocol keep taking a cursor from each other. */
import { elapsedMsOf } from '@goethe/core/internal/basics'
import { BoundedMap } from '@goethe/core/internal/support'
import type { ServerContext } from '../server-context.js'

/** A deployment or a seek fences a reader too, but not this often in a row. */
const fencesMin = 10

/** The count starts again after this time without a fence. */
const quietMs = 10 * 60_000

/** Bounds the memory, because callers choose the names. */
const cursorsMax = 1000

/** Returns a function that counts a fenced stream. It logs once for each cursor. */
export function watchFences({
  clock,
  logger,
}: ServerContext): (names: { topic: string; consumer: string }) => void {
  const nowMs = elapsedMsOf(clock)
  const cursors = new BoundedMap<string, { count: number; atMs: number }>(cursorsMax)
  return (names) => {
    const key = JSON.stringify(names)
    const last = cursors.get(key)
    if (last?.count === fencesMin) return
    const atMs = nowMs()
    const count = last !== undefined && atMs - last.atMs < quietMs ? last.count + 1 : 1
    cursors.set(key, { count, atMs })
    if (count < fencesMin) return
    logger.warn(
      names,
      'Instances on the original protocol keep fencing each other, so they repeat their work. ' +
        'Run only one instance, or set legacySharing (--legacy-sharing) to share the events among them',
    )
  }
}
