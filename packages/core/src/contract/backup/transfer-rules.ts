/** What every engine decides and says alike about exports and imports. */
import type { TransferProgress, TransferResult } from '../api/upkeep-api.js'
import { type Point, textOfPoint } from '../arguments/history-point.js'
import { GoetheError } from '../errors.js'
import type { ExportHeader } from '../format/export-header.js'
import { pointOfHeader } from './export-point.js'

/** The result of an import must fit into one message. */
export const lackingTopicsMax = 1000

/** Throws GOETHE_NOT_EMPTY unless the export continues a log with this last import and this last id. */
export function checkFollows(
  { logId, after }: ExportHeader,
  imported: { readonly logId: string; readonly throughId: bigint } | undefined,
  lastId: bigint,
): void {
  const goesOn = imported?.logId === logId && imported.throughId === lastId
  if (goesOn && after > lastId) {
    throw new GoetheError(
      'GOETHE_NOT_EMPTY',
      `The export starts after event ${after}, but this log ends with ${lastId}; ` +
        'import the exports between them first',
    )
  }
  if (goesOn || (lastId === 0n && after === 0n)) return
  throw new GoetheError(
    'GOETHE_NOT_EMPTY',
    lastId > 0n
      ? 'The log already has other events; import the export into an empty log'
      : `The export contains only the events after ${after}; import the previous export first`,
  )
}

export function importResult(
  header: ExportHeader,
  progress: TransferProgress,
  lackingTopics: string[],
): TransferResult {
  const point = pointOfHeader(header)
  return {
    logId: header.logId,
    ...progress,
    ...(point && { point: textOfPoint(point) }),
    ...(lackingTopics.length > 0 && { lackingTopics }),
  }
}

export function divergedExportError(since: string): GoetheError {
  return new GoetheError(
    'GOETHE_DIVERGED',
    `The log lacks changes that the previous export has (point ${since}): it was restored to an earlier ` +
      'state, repaired with losses, or is an independent copy. Make a full export',
  )
}

export function runningImportError(): GoetheError {
  return new GoetheError(
    'GOETHE_NOT_EMPTY',
    'Another import into this log is running; wait until it ends',
  )
}

export function ownChangesError(): GoetheError {
  return new GoetheError(
    'GOETHE_NOT_EMPTY',
    'The log has its own changes of cursors or scheduled events, which the import would undo; import all exports ' +
      'into a new log, and start its consumers afterwards',
  )
}

export function otherHistoryError(theirs: Point, point: Point): GoetheError {
  return new GoetheError(
    'GOETHE_NOT_EMPTY',
    `The export (point ${textOfPoint(theirs)}) is from another history than this log (point ` +
      `${textOfPoint(point)}): the exported log was restored, repaired or copied in between. Import a full ` +
      'export into a new log',
  )
}

export function topicRefusal(topic: string, reason: string): GoetheError {
  return new GoetheError(
    'GOETHE_NOT_EMPTY',
    `Topic '${topic}' ${reason}; import all exports into a new log`,
    { details: { topic } },
  )
}
