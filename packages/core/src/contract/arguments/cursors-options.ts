import type { CursorsOptions } from '../api/cursor-api.js'
import { checkOptions, checkPageLimit } from './arguments.js'
import { checkCursorTopics } from './cursor-topics.js'
import { nameBytes } from './names.js'

/** Throws ArgumentError for invalid options of `cursors`. */
export function checkCursors(options: CursorsOptions): CursorsOptions & { limit: number } {
  checkOptions(options, ['topic', 'limit', 'after'])
  const topic = options.topic === undefined ? undefined : checkCursorTopics(options.topic).name
  const after = options.after && {
    topic: checkCursorTopics(options.after.topic).name,
    consumer: options.after.consumer,
  }
  if (after !== undefined) nameBytes('consumer', after.consumer)
  return { topic, after, limit: checkPageLimit(options.limit) }
}
