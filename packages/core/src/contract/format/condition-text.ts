/** The condition of a scheduled event, as the JSON that a log stores. */
import type { ConflictingEvents } from '../api/append-api.js'

export function textOfCondition(unless: ConflictingEvents): string {
  return JSON.stringify({ ...unless, after: String(unless.after ?? 0n) })
}

export function conditionOfText(json: string): ConflictingEvents {
  const stored = JSON.parse(json) as Omit<ConflictingEvents, 'after'> & { after: string }
  return { match: stored.match, in: stored.in, after: BigInt(stored.after) }
}
