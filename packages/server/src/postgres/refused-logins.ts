import type { PostgresPool } from '@goethe/postgres'
import type { Logger } from '../observe/log-writer.js'

/** The log needs the size of a pool to keep connections free for appends. */
type SizedPool = PostgresPool & { readonly options?: unknown; readonly totalCount?: unknown }

/**
 * Once a pool has connected, a refused login counts as an outage, as while an operator changes the password. Otherwise
 * callers would get GOETHE_UNAUTHENTICATED although their own credentials are right, and their workers would end.
 */
export function withLoginsAsOutages(pool: SizedPool, logger: Logger): SizedPool {
  let last: 'none' | 'connected' | 'refused' = 'none'
  return {
    options: pool.options,
    get totalCount() {
      return pool.totalCount
    },
    async connect() {
      try {
        const connection = await pool.connect()
        last = 'connected'
        return connection
      } catch (error) {
        const { code, message } = error as { code?: string; message: string }
        // pgbouncer has no SQLSTATE for this.
        const isLogin = code?.startsWith('28') === true || /authentication failed/i.test(message)
        if (last === 'none' || !isLogin) throw error
        if (last === 'connected')
          logger.error({ cause: message }, 'PostgreSQL refuses the login of the server')
        last = 'refused'
        throw new Error('it refuses the login of the server', { cause: error })
      }
    },
  }
}
