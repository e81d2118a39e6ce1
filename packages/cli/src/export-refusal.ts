import { type EventLogApi, type ExportOptions, isGoetheError } from '@goethe/core'

/** Tells whether a log refuses an export with this code. The export ends at its first bytes. */
export async function refusesExport(
  log: EventLogApi,
  code: 'GOETHE_DIVERGED' | 'GOETHE_IMPORT_INCOMPLETE',
  options: ExportOptions,
): Promise<boolean> {
  const end = (): Promise<never> => Promise.reject(new Error('The export has begun'))
  return log.exportTo(end, options).then(
    () => false,
    (error: unknown) => isGoetheError(error, code),
  )
}
