import { type EventLogApi, type ExportOptions, isGoetheError } from '@goethe/core'

/** Resolves with the error with which a log refuses an export, if any. The export ends at its first bytes. */
export async function exportRefusal(log: EventLogApi, options: ExportOptions): Promise<unknown> {
  const begun = new Error('The export has begun')
  const error = await log
    .exportTo(() => Promise.reject(begun), options)
    .then(
      () => undefined,
      (cause: unknown) => cause,
    )
  // A server may find damage before it sends the first bytes.
  return error === begun || isGoetheError(error, 'GOETHE_CORRUPT') ? undefined : error
}
