/** Restores the backups of one directory in their order. */
import { createReadStream } from 'node:fs'
import { type GoetheError, isGoetheError } from '@goethe/core'
import { originOfExport } from '@goethe/core/internal/backup'

/**
 * A standby refuses a backup that an earlier release wrote if that backup may be older than the standby's cursors. That
 * does not matter if the standby takes the next backup, because each backup has all cursors. Every other refusal ends
 * the restore.
 */
export async function restoreChain(
  files: readonly string[],
  restoreFile: (file: string) => Promise<void>,
  isOld = isOfEarlierVersion,
): Promise<void> {
  let refusal: GoetheError | undefined
  for (const file of files) {
    try {
      await restoreFile(file)
      refusal = undefined
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_NOT_EMPTY')) throw error
      if (refusal !== undefined) break
      if (file === files.at(-1) || !(await isOld(file))) throw error
      refusal = error
    }
  }
  if (refusal !== undefined) throw refusal
}

async function isOfEarlierVersion(file: string): Promise<boolean> {
  const origin = await originOfExport(createReadStream(file)).catch(() => undefined)
  return origin?.isOfEarlierVersion === true
}
