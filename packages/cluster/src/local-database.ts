/** Writes bytes to a member's database, in the way that is fastest for it. */
import type { Database } from '@goethe/core'
import type { PinnedDirectory } from '@goethe/store'
import type { AbstractLevel } from 'abstract-level'

/** The full interface of an abstract-level store, because members use more of it than a log does. */
export type LocalDatabase = AbstractLevel<any, any, any> &
  Pick<
    Database,
    'checkPlace' | 'onFailure' | 'sync' | 'space' | 'lacksSegments' | 'verifyFiles' | 'checkTables'
  > & {
    readonly location?: string
    readonly directory?: PinnedDirectory
    freeSpace?(): Promise<void>
    readonly damage?: Error | undefined
  }

type Batch = ReturnType<Database['batch']>
export type Write = Parameters<NonNullable<Batch['setBytes']>>[0][number]

export const views = { keyEncoding: 'view', valueEncoding: 'view' } as const

/** Writes all or nothing. */
export async function writeBatch(
  database: LocalDatabase,
  writes: readonly Write[],
  sync = false,
): Promise<void> {
  const batch = (database as unknown as Database).batch()
  if (batch.setBytes?.(writes) !== true) {
    // Options double the time that abstract-level needs for an operation, so they are left out where possible.
    const isUsual =
      database.keyEncoding().name === 'view' && database.valueEncoding().name === 'view'
    const usual = isUsual ? undefined : views
    for (const write of writes) {
      if (write.type === 'del') batch.del(write.key, usual)
      else batch.put(write.key, write.value, write.options?.replaces ? write.options : usual)
    }
  }
  return batch.write({ sync })
}
