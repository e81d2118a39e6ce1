/** The driver, for tests outside this package, which lack its types. */
export { Pool, type PoolClient } from 'pg'
