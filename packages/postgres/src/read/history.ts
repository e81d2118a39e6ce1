/** Returns the log's point, and compares it with earlier ones. history.sql explains spans. */
import {
  type HistoryOptions,
  type HistoryResult,
  type Point,
  checkHistory,
  pointOfText,
  textOfPoint,
} from '@goethe/core/engine'
import type { Database } from '../database/database.js'
import { textOfId } from '../database/ids.js'
import { searchOf } from '../database/search.js'

interface SpanEnd {
  readonly name: string
  readonly lastId: string
  readonly changes: number
}

/** The answer of `history` in history.sql. */
interface Answer extends SpanEnd {
  readonly span: number
  readonly asked: SpanEnd | null
  readonly removals: LastRemovals | null
}

/** The answer of `last_removals` in removals.sql. */
interface LastRemovals {
  readonly removal: string
  readonly redaction: string
}

export async function historyOf(
  database: Database,
  options: HistoryOptions | undefined,
): Promise<HistoryResult> {
  const { at, includes, of } = checkHistory(options)
  const earlier = includes === undefined ? undefined : pointOfText(includes)
  const answer = await database.ask<Answer>('history', {
    at: at === undefined ? undefined : textOfId(at),
    span: earlier?.span,
    of: of && searchOf(of, undefined, false),
  })
  const { span, name, lastId, changes } = answer
  return {
    point: textOfPoint({
      span,
      name,
      lastId: at ?? BigInt(lastId),
      changes: at === undefined ? changes : undefined,
      edits: 0,
    }),
    includes: earlier && isIncluded(earlier, answer),
    ...(answer.removals && { removals: textOfRemovals(answer.removals) }),
  }
}

/** Core's decide/version.ts reads the redactions before the dot, and takes '0-' for none. */
function textOfRemovals({ removal, redaction }: LastRemovals): string {
  const redactions = redaction === '0' ? '0-' : `1-${BigInt(redaction).toString(36)}`
  return `${redactions}.${BigInt(removal).toString(36)}`
}

function isIncluded(point: Point, { lastId, asked }: Answer): boolean | undefined {
  if (point.lastId > BigInt(lastId)) return false
  // A bare id does not tell which history it comes from.
  if (point.name === '') return undefined
  if (asked?.name !== point.name) return false
  return point.lastId <= BigInt(asked.lastId) && (point.changes ?? 0) <= asked.changes
}
