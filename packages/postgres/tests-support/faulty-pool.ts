import type { PostgresPool } from '../src/index.js'

/** Decides what becomes of a statement. `run` sends it, and resolves to its answer. */
export type Interceptor = (
  text: string,
  run: () => Promise<{ rows: unknown[] }>,
) => Promise<{ rows: unknown[] }>

/** A pool whose statements a test can count, hold up and cut off. */
export function faultyPool(
  pool: PostgresPool,
): PostgresPool & { statements: string[]; intercept: Interceptor } {
  const faulty = {
    statements: [] as string[],
    intercept: ((_text, run) => run()) as Interceptor,
    async connect() {
      const connection = await pool.connect()
      return {
        query(text: string, values?: unknown[]) {
          faulty.statements.push(text)
          if (isLook(text)) return connection.query(text, values)
          return faulty.intercept(text, () => connection.query(text, values))
        },
        release: (destroy?: boolean) => connection.release(destroy),
        on: connection.on!.bind(connection),
        off: connection.off!.bind(connection),
      }
    },
  }
  return faulty
}

/** True for the statement with which the log looks for its other statements, after a failure or a long wait. */
function isLook(text: string): boolean {
  return text.includes('pg_terminate_backend')
}

/** What `pg` throws if the connection breaks. */
export function lostConnection(): Error {
  return new Error('Connection terminated unexpectedly')
}
