import {
  type DatabaseState,
  type PostgresLogOptions,
  type PostgresLogStatus,
  type PostgresTransaction,
  createPool,
  errorOfCommit,
  inspectDatabase,
  openPostgresLog,
  schemaSql,
  shownAddress,
} from '@goethe/postgres'

export const migration: string = schemaSql({ schema: 'events' })

export async function appendWithin(
  address: string,
  transaction: PostgresTransaction,
  commit: () => Promise<void>,
): Promise<bigint> {
  const options: PostgresLogOptions = {
    schema: 'events',
    createSchema: false,
    deadlineMs: 5000,
    pollIntervalMs: 100,
    listen: address,
    eventBytesMax: 1024,
    retentionIntervalMs: 60_000,
    holdScheduled: () => false,
  }
  const pool = await createPool(address, { connectionsMax: 4 })
  const log = await openPostgresLog(pool, options)
  log.on('error', (error) => console.error(shownAddress(address), error.code))
  const staged = await log.within(transaction).append('orders', 'Faust', { expect: 'empty' })
  await commit().catch((error: unknown) => Promise.reject(errorOfCommit(error)))
  const { lastId } = await staged.receipt()
  await log.appendDue()
  const status: PostgresLogStatus = await log.status()
  console.log(status)
  await log.close()
  await pool.end()
  return lastId
}

export async function versionOfSchema(address: string): Promise<number | undefined> {
  const state: DatabaseState = await inspectDatabase(address, { schema: 'events', timeoutMs: 1000 })
  return state.isReadOnly || !state.fsync ? undefined : state.log?.schemaVersion
}
