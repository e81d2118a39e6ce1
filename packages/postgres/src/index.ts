export {
  type CreatePoolOptions,
  type PostgresConnection,
  type PostgresPool,
  type PostgresSource,
  createPool,
  shownAddress,
} from './database/pool.js'
export {
  type DatabaseState,
  type InspectOptions,
  type LogState,
  inspectDatabase,
} from './inspect-database.js'
export type { PostgresLogEmitter, PostgresLogEventMap } from './log-events.js'
export { openPostgresLog } from './open-log.js'
export type { PostgresLogOptions } from './options.js'
export type { PGliteDatabase, PGliteTransaction } from './pglite/pglite-pool.js'
export type { PGliteResult } from './pglite/pglite-statement.js'
export type { PostgresLog } from './postgres-log.js'
export type { PostgresLogStatus } from './read/status.js'
export type { LogAudit, MissingRight } from './schema/audit-log.js'
export { type SchemaSqlOptions, schemaSql } from './schema/schema-sql.js'
export { type SchemaUpgrade, upgradeSchema } from './schema/upgrade-schema.js'
export type { PostgresTransaction } from './transaction/adapters.js'
export { errorOfCommit } from './transaction/commit-errors.js'
export type { Staged, TransactionLog } from './transaction/transaction-log.js'
export type { WithinOptions } from './transaction/within-options.js'

// With these, a program needs no other entry, and so loads no native code and no server.
export { ArgumentError, GoetheError, isGoetheError } from '@goethe/core/internal/basics'
export { runBatches } from '@goethe/core/internal/batches'
export { PermanentError } from '@goethe/core/internal/consumer'
export { decide, fold } from '@goethe/core/internal/decide'
export { expireTopics } from '@goethe/core/internal/expiry'
export { silenceWarnings } from '@goethe/core/internal/warnings'
