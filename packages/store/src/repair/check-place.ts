import { GoetheError } from '@goethe/core'
import type { PinnedDirectory } from '../directory/pinned-directory.js'

/** Throws GOETHE_INVALID_STORE if a directory of the repair was removed or replaced. */
export function checkPlace(directory: PinnedDirectory): void {
  if (directory.look()) return
  throw new GoetheError(
    'GOETHE_INVALID_STORE',
    `The directory ${directory.path} was removed, moved, emptied or replaced during the repair: ` +
      'run the repair again',
  )
}
