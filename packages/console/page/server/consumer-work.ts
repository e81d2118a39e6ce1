/** The work of a consumer: its workers, and its running, delayed and waiting jobs. In a cluster, the leader has it. */
import type { Cursor, EventReference, Limit, LimitNumbers } from './answers.js'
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

export interface LimitEach extends LimitNumbers {
  readonly by: string
  readonly busiest: readonly {
    readonly value: string
    readonly running: number
    readonly waiting: number
  }[]
  readonly isPartial?: true
}

export interface ConsumerWork {
  /** The number of workers. */
  readonly instances: number
  readonly running: readonly RunningEvent[]
  readonly delayed: readonly RetryingEvent[]
  readonly handled?: readonly { readonly from: number; readonly to: number }[]
  readonly paused?: true
  readonly limit?: Limit
}

/** The response to a request with `backlog`. */
export interface WorkWithBacklog extends ConsumerWork {
  readonly backlog: { readonly waiting: readonly EventReference[]; readonly limitEach?: LimitEach }
}

export function workPath(
  { topic, consumer }: Pick<Cursor, 'topic' | 'consumer'>,
  limit: number,
  backlog?: true,
): string {
  return pathOf(['v1', 'topics', topic, 'cursors', consumer, 'work'], { limit, backlog })
}
