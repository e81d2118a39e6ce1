/** What the leader knows of a consumer. */
import type { Cursor, EventReference } from './answers.js'
import { pathOf } from './path.js'

export interface RunningEvent extends EventReference {
  readonly attempt: number
  readonly startedAt: string
}

export interface RetryingEvent extends EventReference {
  readonly attempts: number
  readonly nextAttemptAt: string
  readonly error?: string
}

export interface ConsumerWork {
  /** The number of workers. */
  readonly instances: number
  readonly running: readonly RunningEvent[]
  readonly delayed: readonly RetryingEvent[]
  readonly handled?: readonly { readonly from: number; readonly to: number }[]
}

export function workPath(
  { topic, consumer }: Pick<Cursor, 'topic' | 'consumer'>,
  limit: number,
): string {
  return pathOf(['v1', 'topics', topic, 'cursors', consumer, 'work'], { limit })
}
