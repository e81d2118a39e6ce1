/** The list of cursors, and the names of their topics. */
import type { Cursor } from './answers.js'
import { pathOf } from './path.js'

export interface CursorList {
  readonly cursors: readonly Cursor[]
}

export const cursorsPath: string = pathOf(['v1', 'cursors'], { limit: 1000 })

/** The cursor that notes which dead letters were retried or discarded. It has no workers. */
export const replayConsumer = 'dead-letter-replay'

export function keyOf({ topic, consumer }: Cursor): string {
  return `${topic}:${consumer}`
}

/** The topics of a cursor, as grants name them: `*::a:b` is a list, and `*:order-` is `order-*`. */
export function topicsOf({ topic }: Cursor): string[] {
  if (topic.startsWith('*::')) return topic.slice(3).split(':')
  return [topic.startsWith('*:') ? `${topic.slice(2)}*` : topic]
}

/** Before its first progress, a cursor has the time 0. */
export function hasMoved({ updatedAt }: Cursor): boolean {
  return Date.parse(updatedAt) > 0
}
