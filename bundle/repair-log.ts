import type { RepairOptions, RepairReport } from '@goethe/store'

/**
 * Copies all that is intact in a damaged log to a new one, and reports what is lost. Only reads `directory`,
 * which may also be that of a cluster member. Rejects with:
 *
 * - GOETHE_LOCKED if the log is open.
 * - GOETHE_INVALID_STORE if `directory` has no log, if `to` is not empty, if one of them is replaced meanwhile, or
 *   if the system refuses to read or write a file.
 * - GOETHE_FORMAT if the log needs a newer version.
 */
export async function repairLog(directory: string, options: RepairOptions): Promise<RepairReport> {
  const repair = await import('@goethe/cluster/repair')
  return await repair.repairLog(directory, options)
}
