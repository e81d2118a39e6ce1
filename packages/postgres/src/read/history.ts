/** Returns the log's point, and compares it with earlier ones. history.sql explains spans. */
import type { HistoryOptions, HistoryResult } from '@goethe/core/internal/api'
import { type Point, checkHistory, pointOfText, textOfPoint } from '@goethe/core/internal/arguments'
import type { Span } from '@goethe/core/internal/format'
import {
  type Lineage,
  beforeEdits,
  endPoint,
  eventPoint,
  includes,
  kindOfRetentions,
  textOfCompleteness,
  trimmedMark,
} from '@goethe/core/internal/history'
import type { Database } from '../database/database.js'
import { searchOf } from '../database/search.js'
import type { HistoryAnswer, LastRemovals, SpanRow } from '../operations/reads.js'
import { spanOfRow } from './spans.js'

export async function historyOf(
  database: Database,
  options: HistoryOptions | undefined,
): Promise<HistoryResult> {
  const { at, includes: text, of } = checkHistory(options)
  const earlier = text === undefined ? undefined : pointOfText(text)
  const request = { span: earlier?.span, of: of && searchOf(of, undefined, false) }
  // Only the point of the whole log must include the pending events.
  const answer = await database.askCurrent(at === undefined ? undefined : [], 'history', request)
  const lineage = lineageOfAnswer(database, answer)
  // An incomplete import leaves no state that another log has had.
  const id = at ?? (answer.isImporting ? lineage.lastId : undefined)
  return {
    point: textOfPoint(await (id === undefined ? statePoint(lineage) : eventPoint(lineage, id))),
    includes: earlier && (await includes(lineage, earlier)),
    ...(answer.removals && { removals: textOfRemovals(answer.removals) }),
  }
}

export async function readLineage(database: Database): Promise<Lineage> {
  return lineageOfAnswer(database, await database.ask('history'))
}

/** Only the last span changes, so a search can ask for the others later. */
function lineageOfAnswer(database: Database, { lastId, spans }: HistoryAnswer): Lineage {
  const known = [...spans]
  const length = spans.at(-1)?.number ?? 0
  const spanOf = async (span: number): Promise<Span | undefined> => {
    const find = (): SpanRow | undefined => known.find(({ number }) => number === span)
    if (span < 1 || span > length) return undefined
    if (!find()) known.push(...(await database.ask('history', { span })).spans)
    const row = find()
    return row && spanOfRow(row)
  }
  return { lastId: BigInt(lastId), length, spanOf }
}

/** Edits do not move the point. Only imported spans count them. */
async function statePoint(lineage: Lineage): Promise<Point> {
  const { length } = await beforeEdits(lineage)
  return { ...endPoint(await lineage.spanOf(length), lineage.lastId), edits: 0 }
}

/** Core's decide/version.ts reads the redactions before the dot, and takes '0-' for none. */
function textOfRemovals(last: LastRemovals): string {
  const { removal, redaction, hasTrims, trimmedTopic, retentions } = last
  const end = retentions
    ? textOfCompleteness({
        trimmedTopic: trimmedTopic ?? undefined,
        retention: kindOfRetentions(retentions),
      })
    : hasTrims
      ? trimmedMark
      : ''
  const redactions = redaction === '0' ? '0-' : `1-${BigInt(redaction).toString(36)}`
  return `${redactions}.${BigInt(removal).toString(36)}${end}`
}
