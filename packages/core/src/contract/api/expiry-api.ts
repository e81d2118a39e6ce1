import type { Clock } from '../clock.js'
import type { AbortSignalLike } from './abort-signal.js'
import type { BasicLogApi } from './api.js'
import type { LogEvent } from './log-event.js'
import type { ReadOptions, ReadTopics } from './read-api.js'
import type { DeleteTopicOptions } from './topic-api.js'

/** What `expireTopics` needs from a log. A wrapper must pass on the conditions of `deleteTopic`, `history` for the log's time, and `cursors` for the holds of dead letters. */
export type ExpiryLog = Pick<BasicLogApi, 'topics' | 'describe' | 'trim'> &
  Partial<Pick<BasicLogApi, 'history' | 'cursors'>> & {
    deleteTopic(topic: string, options: DeleteTopicOptions): Promise<void>
    read(
      topics: ReadTopics,
      options?: ReadOptions,
    ): AsyncIterable<
      Pick<LogEvent, 'id' | 'topic' | 'payload'> & Partial<Pick<LogEvent, 'metadata' | 'redacted'>>
    >
  }

/** Options of `expireTopics`. */
export interface ExpireOptions {
  /** Removes the events that are older than this, in milliseconds. */
  ageMs: number
  /**
   * Also deletes each topic whose last event is that old, unless it has a cursor with `hold: true`, a held event or a scheduled event. A deleted
   * topic loses its cursors and its retention, and begins again at sequence 1. Its dead letters go too, so one that
   * is held or retried keeps the topic. Default: false.
   */
  deleteEmpty?: boolean | undefined
  /** Ends the run with GOETHE_ABORTED, once its calls in flight have ended. */
  signal?: AbortSignalLike | undefined
  /** Tells the present time. Default: the earlier of this process's time and the log's, which does not follow a jump of its clock at once. */
  clock?: Clock | undefined
}

/** What a run of `expireTopics` has done. Runs that overlap may both count the same deletion. */
export interface ExpireResult {
  /** Number of events removed, without the dead letters that have gone with their originals. */
  events: number
  /** Number of topics deleted. */
  topics: number
  /** Number of topics in which a consumer keeps old events; see `TrimResult.heldBy`. */
  held: number
}
