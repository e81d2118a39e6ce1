/** The faults of the rounds. */
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { type PoolClient, newPool } from '../../../packages/postgres/tests-support/connections.js'
import type { PostgresServer } from '../../../packages/postgres/tests-support/postgres-server.js'
import { ackTimeoutMs } from './worker.js'
import type { Workers } from './workers.js'

export class Faults {
  readonly counts = { kills: 0, pauses: 0, crashes: 0 }
  /** The ids of the events that were stored without a mark just before a crash. */
  readonly unmarkedIds: string[] = []
  readonly #server: PostgresServer
  readonly #workers: Workers

  /** The rounds go through these in turn. */
  readonly #kinds: readonly (() => Promise<void>)[] = [
    () => this.#kill(),
    () => this.#pause(() => sleep(ackTimeoutMs)),
    () => this.#crashBetweenCommits(),
    () => this.#kill(),
    () => this.#pause(() => this.#killBackend()),
    async () => void (await Promise.all([this.#crashAfterAppends(), this.#kill()])),
  ]

  constructor(server: PostgresServer, workers: Workers) {
    this.#server = server
    this.#workers = workers
  }

  cause(round: number): Promise<void> {
    return this.#kinds[round % this.#kinds.length]!()
  }

  async #kill(): Promise<void> {
    this.counts.kills++
    await this.#workers.kill(this.#workers.any())
  }

  /** The other processes must go on while one stands still, wherever it has stopped. */
  async #pause(meanwhile: () => Promise<void>): Promise<void> {
    this.counts.pauses++
    const worker = this.#workers.any()
    worker.kill('SIGSTOP')
    await meanwhile()
    await this.#workers.progress(worker)
    worker.kill('SIGCONT')
  }

  async #crash(): Promise<void> {
    this.counts.crashes++
    await this.#server.stop('crash')
    await this.#server.resume()
  }

  /** Holds the consumer first. Its many commits would flush an append that the log has acknowledged too early. */
  #crashAfterAppends(): Promise<void> {
    return this.#withSession(async (session) => {
      await session.query('begin; lock goethe.cursors in share mode')
      await sleep(300)
      await this.#crash()
    })
  }

  /**
   * Holds appends between their two commits, and gives readers time to ask for them. Chance alone would rarely put a
   * crash there. It holds the consumer too, whose commits would flush those appends.
   */
  #crashBetweenCommits(): Promise<void> {
    return this.#withSession(async (session) => {
      let ids: string[] = []
      for (let tries = 0; tries < 10 && ids.length === 0; tries++) {
        await session.query('rollback; begin; lock goethe.cursors, goethe.marks in share mode')
        await sleep(300)
        const { rows } = await session.query<{ id: string }>(
          'select id from goethe.stored_events where id > goethe.last_mark()',
        )
        ids = rows.map(({ id }) => id)
      }
      this.unmarkedIds.push(...ids)
      await this.#crash()
    })
  }

  /** After kill -9 of one of its processes, the server ends all others and recovers, but keeps its start time. */
  #killBackend(): Promise<void> {
    this.counts.crashes++
    return this.#withSession(async (session) => {
      const { rows } = await session.query<{ pid: number }>('select pg_backend_pid() as pid')
      const broken = once(session, 'error')
      process.kill(rows[0]!.pid, 'SIGKILL')
      await broken
    })
  }

  async #withSession(work: (session: PoolClient) => Promise<void>): Promise<void> {
    const pool = newPool(this.#server.address)
    const session = await pool.connect()
    try {
      await work(session)
    } finally {
      session.release(true)
      await pool.end()
    }
  }
}
