/** The kinds of log on which the workflows run. */
import { connect } from '@goethe/client'
import type { BasicLogApi } from '@goethe/core'
import { openPostgresLog } from '@goethe/postgres'
import { type SharedLog, openSharedLog } from '@goethe/shared'

export const ways = ['shared', 'postgres', 'cluster'] as const
export type Way = (typeof ways)[number]

export interface Target {
  readonly way: Way
  /** The path of a directory, the address of a database, or those of a cluster with commas between them. */
  readonly address: string
}

export type Log = SharedLog | (BasicLogApi & AsyncDisposable)

/** Only a hang takes this long. */
export const hangMs = 180_000

export async function open({ way, address }: Target): Promise<Log> {
  if (way === 'shared') return openSharedLog(address)
  if (way === 'postgres') return openPostgresLog(address, { deadlineMs: hangMs })
  return connect(address.split(','), { deadlineMs: hangMs, connectTimeoutMs: hangMs })
}
