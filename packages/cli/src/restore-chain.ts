/** Restores the backups of one directory in their order. */
import { type GoetheError, isGoetheError } from '@goethe/core'

/**
 * A standby refuses a backup of an earlier version that may be older than its cursors. That does not matter if it
 * takes the next backup, which has all cursors too.
 */
export async function restoreChain(
  files: readonly string[],
  restoreFile: (file: string) => Promise<void>,
): Promise<void> {
  let refusal: GoetheError | undefined
  for (const file of files) {
    try {
      await restoreFile(file)
      refusal = undefined
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_NOT_EMPTY')) throw error
      if (refusal !== undefined) break
      refusal = error
    }
  }
  if (refusal !== undefined) throw refusal
}
