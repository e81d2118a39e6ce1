/**
 * Decides whether an export continues the log. An import changes nothing before these checks have passed.
 *
 * A log's *history* consists of *spans*, and a *point* names one state in it. A *lineage* is a history up to some id.
 * `includes` tells whether a lineage has every change up to a point, and is undefined if that is unknown.
 */
import { barePoint, pointOfText, textOfPoint } from '@goethe/core/internal/arguments'
import {
  checkFollows,
  lackingTopicsMax,
  otherHistoryError,
  ownChangesError,
  pointOfHeader,
  topicRefusal,
} from '@goethe/core/internal/backup'
import { GoetheError } from '@goethe/core/internal/basics'
import { type ExportHeader, type Span, featuresOfExport } from '@goethe/core/internal/format'
import { includes, lineageOf, lossOfMarks, withLoss } from '@goethe/core/internal/history'
import type { Database } from '../database/database.js'
import { idMax } from '../database/ids.js'
import { ownTimesVersion } from '../database/versions.js'
import type { ImportCheck } from '../operations/backup.js'
import { readLineage } from '../read/history.js'
import { rowOfSpan } from '../read/spans.js'
import type { ImportSteps } from './import-steps.js'

export interface ImportStart {
  /** The last id of the log before the import. */
  readonly lastId: bigint
  readonly check: ImportCheck
}

/** Blocks the other writers. Resolves with undefined if the log has passed the export, which then has nothing new. */
export async function beginImport(
  database: Database,
  steps: ImportSteps,
  header: ExportHeader,
): Promise<ImportStart | undefined> {
  if (header.lastId >= idMax) {
    const message = `The export has the id ${header.lastId}, which is too high for PostgreSQL's bigint`
    throw new GoetheError('GOETHE_LIMIT', message)
  }
  if (featuresOfExport(header.version)?.includes('early'))
    await database.requireSchema(ownTimesVersion, 'An export with times before 1970')
  const { imported, ...state } = await steps.ask('describe_import', {})
  const lastId = BigInt(state.lastId)
  const last = imported ? { ...imported, throughId: BigInt(imported.throughId) } : undefined
  checkFollows(header, last, lastId)

  const spans = spansOf(header)
  const theirs = pointOfHeader(header) ?? barePoint(header.lastId)
  const isNew = lastId === 0n && !(last?.isComplete && last.logId === header.logId)
  const own = isNew ? undefined : pointOfText(last!.point!)!
  const continues = own && (await includes(lineageOf(spans, header.lastId), own))
  if (own !== undefined && continues === false) {
    // During an incomplete import, the log has the spans of that export, but not all of its events.
    const lineage = { ...(await readLineage(database)), lastId: own.lastId }
    if (header.lastId <= lastId && (await includes(lineage, theirs)) !== false) return undefined
    throw otherHistoryError(theirs, own)
  }

  const request = { logId: header.logId, lastId: state.lastId, formerOwner: last?.owner }
  const refusal = await steps.take('begin_import', request)
  if (refusal !== null) throw refusal === 'ownChanges' ? ownChangesError() : busyError(refusal)
  const check = {
    lastId: String(header.lastId),
    point: textOfPoint(theirs),
    spans: spans.map(rowOfSpan),
    // Otherwise an earlier version took part, and the spans of the log may not lead to those of the export.
    firstSpan: continues === true ? (spans[0]?.number ?? 0) : 0,
    lackingMax: lackingTopicsMax,
  }
  return { lastId, check }
}

/** Call it after the topics of the export. Resolves with those in which the log has removed events. */
export async function checkTopics(steps: ImportSteps, { check }: ImportStart): Promise<string[]> {
  const answer = await steps.take('check_import', check)
  if ('lacking' in answer) return answer.lacking
  throw topicRefusal(
    answer.refused,
    answer.isDeleted
      ? 'was deleted in this log, but not in the exported log'
      : 'lacks events in this log that the exported log keeps longer',
  )
}

/** What an export has lost to damage becomes part of the history, so an export without that loss cannot follow it. */
function spansOf({ spans = [], marked }: ExportHeader): Span[] {
  const loss = lossOfMarks(marked)
  return spans.map((span) => withLoss(span, loss))
}

function busyError(reason: string): GoetheError {
  return new GoetheError(
    'GOETHE_NOT_EMPTY',
    reason === 'erasing'
      ? 'A redaction or a deletion in this log has not ended; wait for the erasure, and import again'
      : 'Another process has just written to this log; stop it, and import again',
  )
}
