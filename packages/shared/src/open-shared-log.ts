import type { SharedLogOptions } from './options.js'
import { Participant } from './participant.js'
import { ForwardingLog, type SharedLog } from './shared-log.js'

/**
 * Opens the log in a directory together with other processes. Rejects as `openLog` does; with
 * GOETHE_LOCKED only if the process that has the log open does not share it, or does not answer.
 */
export async function openSharedLog(
  directory: string,
  options: SharedLogOptions = {},
): Promise<SharedLog> {
  return ForwardingLog.open(await Participant.join(directory, options))
}
