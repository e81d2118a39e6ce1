import { pointOfId, textOfPoint } from '../arguments/history-point.js'
import { GoetheError } from '../errors.js'
import { readHeader, readVersion } from '../format/export-header.js'
import { RecordReader } from '../format/record.js'
import { decodeFrames } from '../format/transfer-frame.js'
import { reading } from '../store/stored-entry.js'
import { pointOfHeader } from './import-history.js'

/**
 * Reads the point of an export from its first frame. The export of an earlier version tells only its last event.
 * Rejects with GOETHE_CORRUPT.
 */
export async function pointOfExport(source: AsyncIterable<Uint8Array>): Promise<string> {
  for await (const { type, content } of decodeFrames(source)) {
    if (type !== 'header') break
    const header = reading('export', new Uint8Array(0), undefined, () => {
      const reader = new RecordReader(content)
      return readHeader(reader, readVersion(reader))
    })
    const point = pointOfHeader(header)
    return point === undefined ? pointOfId(header.lastId) : textOfPoint(point)
  }
  throw new GoetheError('GOETHE_CORRUPT', 'This is not an export: it has no header')
}
