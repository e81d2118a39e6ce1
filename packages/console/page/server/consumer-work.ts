/** What the leader knows of a consumer. */
import type { Cursor } from './answers.js'
import { pathOf } from './path.js'

export interface ConsumerWork {
  readonly instances: number
  readonly delayed: readonly {
    readonly topic: string
    readonly id: string
    readonly sequence: number
    readonly attempts: number
    readonly nextAttemptAt: string
    readonly error?: string
  }[]
  readonly handled?: readonly { readonly from: number; readonly to: number }[]
}

export function workPath(
  { topic, consumer }: Pick<Cursor, 'topic' | 'consumer'>,
  limit: number,
): string {
  return pathOf(['v1', 'topics', topic, 'cursors', consumer, 'work'], { limit })
}
