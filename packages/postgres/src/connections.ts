/** What `postgresStore` shares with the log. These names may change in any version: applications must not use them. */
export { activityOf, transactionSql } from './database/activity.js'
export { Borrowed } from './database/borrowed.js'
export { guarded } from './database/guarded.js'
export { within } from './database/within.js'
export { quietMs } from './limits.js'
export {
  type PGliteDatabase,
  type PGliteTransaction,
  isPGlite,
  pglitePool,
} from './pglite/pglite-pool.js'
export type { PGliteResult } from './pglite/pglite-statement.js'
