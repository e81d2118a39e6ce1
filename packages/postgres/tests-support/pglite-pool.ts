import type { PGlite } from '@electric-sql/pglite'
import type { PostgresConnection, PostgresPool } from '../src/index.js'
import { nextTurn } from '@goethe/core/engine'

/** PGlite is PostgreSQL inside this process. It has one session, so this is a pool of one connection. */
export function pglitePool(database: PGlite): PostgresPool {
  let free: Promise<void> = Promise.resolve()
  return {
    async connect(): Promise<PostgresConnection> {
      const turn = free
      let release!: () => void
      free = new Promise((resolve) => (release = resolve))
      await turn
      // PGlite answers without a turn of the event loop, so a loop that polls the log would keep all timers waiting.
      await nextTurn()
      return {
        query: async (text, values) =>
          values === undefined ? (await database.exec(text)).at(-1)! : database.query(text, values),
        release,
      }
    },
  }
}
