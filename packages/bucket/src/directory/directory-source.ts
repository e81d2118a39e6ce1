import type { Position } from '@goethe/store'
import type { Shipped, Source } from '../writing/source.js'
import type { LogDirectory, Note } from './log-directory.js'

/** A directory as the source of the uploads to the bucket at `url`. */
export function directorySource(directory: LogDirectory, url: string): Source<Position> {
  const { upload } = directory
  const noteOf = (shipped: Shipped): Note => ({ url, ...shipped })
  return {
    logId: () => directory.logId(),
    end: () => upload.end(),
    read: (after, through, bytesMax, take) => upload.read(after, through, bytesMax, take),
    snapshot: (renewed) => upload.snapshot(renewed && noteOf(renewed)),
    advance: (position, shipped) => upload.change({ position, note: noteOf(shipped) }),
    release: () => upload.lapse(),
    noteLag: (mayLag) => upload.change({ mayLag: mayLag || undefined }),
    bytesAfter: (position) => upload.bytesAfter(position),
    bytes: () => upload.bytes(),
  }
}
