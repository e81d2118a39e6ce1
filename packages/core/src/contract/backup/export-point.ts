/** Finds out which log an export comes from, and which point of that log's history it has. */
import { type Point, barePoint, textOfPoint } from '../arguments/history-point.js'
import { GoetheError, damageError } from '../errors.js'
import { type ExportHeader, readHeader, readVersion } from '../format/export-header.js'
import { RecordError, RecordReader } from '../format/record.js'
import { decodeFrames } from '../format/transfer-frame.js'
import { endPoint } from '../history/lineage.js'
import { lossOfMarks, withLoss } from '../history/losses.js'

/** The point of an export. Undefined if an earlier version wrote it. */
export function pointOfHeader({ spans, lastId, marked }: ExportHeader): Point | undefined {
  const last = spans?.at(-1)
  return spans && endPoint(last && withLoss(last, lossOfMarks(marked)), lastId)
}

export interface ExportOrigin {
  logId: string
  /** The export has the events after this id. */
  after: bigint
  lastId: bigint
  point: string
  isOfEarlierVersion: boolean
}

/**
 * Reads the log and the point of an export from its first frame. The export of an earlier version tells only its last event.
 * Rejects with GOETHE_CORRUPT.
 */
export async function originOfExport(source: AsyncIterable<Uint8Array>): Promise<ExportOrigin> {
  for await (const { type, content } of decodeFrames(source)) {
    if (type !== 'header') break
    const header = headerOf(content)
    const point = pointOfHeader(header) ?? barePoint(header.lastId)
    const { logId, after, lastId, spans } = header
    const isOfEarlierVersion = spans === undefined
    return { logId, after, lastId, point: textOfPoint(point), isOfEarlierVersion }
  }
  throw new GoetheError(
    'GOETHE_CORRUPT',
    'This is not an export: it has no header; use what exportTo() or `goethe backup` wrote',
  )
}

function headerOf(content: Uint8Array): ExportHeader {
  try {
    const reader = new RecordReader(content)
    return readHeader(reader, readVersion(reader))
  } catch (cause) {
    if (!(cause instanceof RecordError)) throw cause
    throw damageError(`The header of the export is corrupt: ${cause.message}`, {
      cause,
      details: {},
    })
  }
}
