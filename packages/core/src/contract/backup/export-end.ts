import { RecordReader } from '../format/record.js'
import { lastFrame } from '../format/transfer-frame.js'

/** Number of bytes at the end of an export that contain its whole end frame. */
export const exportEndBytesMax = 64

/** Whether these are the last bytes of an export. They are not if it was cut short. */
export function isEndOfExport(lastBytes: Uint8Array): boolean {
  return lastFrame(lastBytes)?.type === 'end'
}

/**
 * Reads the hash of all records from the last bytes of an export. Two exports have the same hash if
 * only events differ between them. Undefined if the bytes are not the end of an export, or if the
 * version of Goethe that wrote it stored no hash.
 */
export function recordsHashOf(lastBytes: Uint8Array): number | undefined {
  const frame = lastFrame(lastBytes)
  if (frame?.type !== 'end') return undefined
  const reader = new RecordReader(frame.content)
  reader.number()
  reader.number()
  reader.id()
  return reader.ended ? undefined : reader.number()
}
