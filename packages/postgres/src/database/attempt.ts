/** One use of one connection of the pool, within a time limit. */
import { systemClock } from '@goethe/core/engine'
import type { PostgresConnection, PostgresPool } from './pool.js'

/** Each statement returns only columns of type text, so the application's type parsers change nothing. */
export type Row = Readonly<Record<string, string | null>>

export type Query = (text: string, values?: unknown[]) => Promise<Row[]>

export type Attempt<Result> =
  | { readonly result: Result }
  | {
      readonly error: unknown
      /** False if the attempt has got no connection. */
      readonly wasSent: boolean
      /** True if the time limit has ended the attempt. */
      readonly isLate?: boolean
    }

const clock = systemClock()

/** Never rejects. A connection that has failed or is late does not go back into the pool. */
export function attempt<Result>(
  pool: PostgresPool,
  timeoutMs: number,
  work: (query: Query) => Promise<Result>,
): Promise<Attempt<Result>> {
  return new Promise((resolve) => {
    let connection: PostgresConnection | undefined
    let hasEnded = false
    let isUnreplicated = false
    const end = (outcome: Attempt<Result>): void => {
      if (hasEnded) return
      hasEnded = true
      cancelTimer()
      connection?.off?.('notice', onNotice)
      // A broken connection may report more errors, and one without a listener would end the process.
      if ('result' in outcome) connection?.off?.('error', fail)
      connection?.release('error' in outcome)
      resolve(outcome)
    }
    const fail = (error: unknown): void => end({ error, wasSent: connection !== undefined })
    // If somebody cancels the wait for a synchronous standby, PostgreSQL only warns, and reports success.
    const onNotice = ({ routine }: { routine?: string }): void => {
      isUnreplicated ||= routine === 'SyncRepWaitForLSN'
    }
    const cancelTimer = clock.setTimer(() => {
      const wasSent = connection !== undefined
      end({ error: lateError(wasSent), wasSent, isLate: true })
    }, timeoutMs)

    const run = async (): Promise<void> => {
      const given = await pool.connect()
      if (hasEnded) return given.release()
      connection = given
      given.on?.('error', fail)
      given.on?.('notice', onNotice)
      const result = await work(
        async (text, values) => (await given.query(text, values)).rows as Row[],
      )
      if (isUnreplicated) fail(new Error('no synchronous standby has confirmed the commit'))
      else end({ result })
    }
    run().catch(fail)
  })
}

function lateError(hasConnection: boolean): Error {
  return new Error(
    hasConnection
      ? 'no answer came'
      : 'the pool gave no connection. The server may be unreachable, or all connections are in use. ' +
          'Inside a transaction, use log.within(transaction), and await other calls of the log after COMMIT',
  )
}
