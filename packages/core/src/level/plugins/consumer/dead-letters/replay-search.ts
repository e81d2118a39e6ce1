/**
 * A cursor stores its replayed dead letters only as spans of sequences. When a consumer group starts, this search reads
 * the dead-letter topic, makes a task of each letter that is still open, and settles those that were trimmed.
 */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { EventReader } from '../../../../contract/api/read-api.js'
import { isOf } from '../../../../contract/format/dead-letter-origin.js'
import type { Task } from '../progress/progress.js'
import type { ReplayProgress } from '../progress/replay-progress.js'

interface ReplaySearch {
  readonly replays: ReplayProgress
  /** The name of the consumer's topics. */
  readonly topics: string
  readonly consumer: string
  isOver(): boolean
  found(task: Task, letter: LogEvent): void
}

/** Finds the dead letters of a topic that went back before the group has begun. `reader` reads it from `firstId`. */
export async function findReplays(
  search: ReplaySearch,
  { topic, firstId }: { topic: string; firstId: bigint },
  reader: EventReader,
): Promise<void> {
  const { replays } = search
  const last = replays.lastOf(topic)
  let after: number | undefined
  for await (const events of reader.batches()) {
    if (search.isOver()) return
    for (const event of events) {
      const { id, sequence } = event
      if (!isOf(event, search.topics, search.consumer)) continue
      // The task of a dead letter that waits settles the sequences before it.
      if (after === undefined || !replays.waits(topic, sequence)) {
        replays.gone(topic, firstId, after ?? 0, Math.min(sequence - 1, last))
      }
      const task = replays.begin(topic, { id, sequence, after: after ?? sequence - 1 })
      if (task !== undefined) search.found(task, event)
      after = sequence
    }
  }
  replays.gone(topic, firstId, after ?? 0, last)
  replays.foundAll(topic)
}
