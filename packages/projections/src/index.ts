export { type CatchUpOptions, Projection, type ProjectionRunOptions } from './projection.js'
export type { ProjectionFailure, ProjectionOptions, RedactedEvent } from './projection-options.js'
export type { ProjectionChange, ProjectionStore } from './projection-store.js'
export {
  type PostgresClient,
  type PostgresPool,
  type PostgresStoreOptions,
  postgresStore,
} from './postgres-store.js'
export { type SqliteDatabase, type SqliteStatement, sqliteStore } from './sqlite-store.js'
export type {
  LevelDatabase,
  LevelOperation,
  LevelRange,
  LevelSublevel,
  OlderLevelDatabase,
} from './level-database.js'
export { type LevelStore, levelStore } from './level-store.js'
export type { LevelTransaction } from './level-transaction.js'
export type { PGliteDatabase, PGliteResult, PGliteTransaction } from '@goethe/postgres/connections'
