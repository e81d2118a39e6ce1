import { EventEmitter, once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { InjectOptions } from 'fastify'
import { type EventLogApi, openLog } from 'goethe'
import { openPostgresLog } from 'goethe/postgres'
import { Pool } from 'pg'
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import {
  PostgresServer,
  hasPostgres,
} from '../../../packages/postgres/tests-support/postgres-server.js'
import { startFirst } from './first.ts'
import { startSecond } from './second.ts'

type Service = Awaited<ReturnType<typeof startFirst>>

const accounts = ['a', 'b', 'c']

describe.skipIf(!hasPostgres)('the second release', () => {
  let database: PostgresServer
  beforeAll(async () => {
    database = await PostgresServer.start()
    return () => database[Symbol.asyncDispose]()
  })

  test.each(['a shared directory', 'PostgreSQL'])(
    'is deployed and rolled back on %s, and no request fails',
    { timeout: 300_000 },
    async (place) => {
      const directory = await mkdtemp(join(tmpdir(), 'ledger-'))
      const pool = new Pool({ connectionString: database.address })
      const open = (): Promise<EventLogApi> =>
        place === 'PostgreSQL'
          ? openPostgresLog(database.address)
          : openLog(directory, { shared: true })
      const log = await open()
      onTestFinished(async () => {
        vi.restoreAllMocks()
        await pool.query('DROP TABLE goethe_projections, deposited_1, deposited_2 CASCADE')
        await Promise.all([log.close(), pool.end()])
        await rm(directory, { recursive: true })
      })
      const errors = vi.spyOn(console, 'error').mockReturnValue()
      const webhooks = new Set<string | null>()
      vi.spyOn(globalThis, 'fetch').mockImplementation(async (_url, request) => {
        webhooks.add(new Headers(request?.headers).get('idempotency-key'))
        return new Response()
      })
      const queriedTable = async (): Promise<string | undefined> => {
        const { rows } = await pool.query("SELECT pg_get_viewdef('deposited') AS query")
        return /deposited_\d/.exec(rows[0].query)?.[0]
      }

      const balancer = new Balancer()
      /** Starts an instance, and returns the function that stops it. */
      async function deploy(start: typeof startFirst): Promise<() => Promise<void>> {
        const own = await open()
        const settings = { pool, webhookUrl: 'http://receiver.test', rollBackAfterMs: 500 }
        const service = await start(own, settings)
        balancer.add(service)
        const stop = async (): Promise<void> => {
          await balancer.remove(service)
          await service.stop()
          await own.close()
        }
        // After a failure, the instance must not go on beside the next test.
        onTestFinished(() => (balancer.services.includes(service) ? stop() : undefined))
        return stop
      }

      let stopFirst = await deploy(startFirst)
      const load = new Load(balancer)
      await load.rounds()
      const stopSecond = await deploy(startSecond)
      await load.rounds()
      await stopFirst()
      await load.rounds()
      expect(await queriedTable()).toBe('deposited_2')
      stopFirst = await deploy(startFirst)
      await load.rounds()
      await stopSecond()
      await load.rounds()
      expect(await queriedTable()).toBe('deposited_1')
      const bookings = await load.stop()
      await balancer.services[0]!.webhooks.idle({ waitForRetries: true })
      await stopFirst()

      expect(webhooks.size).toBe(bookings)
      const deposits = await log.read('ledger', { match: { types: ['Deposited'] } }).toArray()
      const versions = deposits.map(({ metadata }) => metadata?.['schemaVersion'] ?? 1)
      expect([versions[0], versions.includes(2), versions.at(-1)]).toEqual([1, true, 1])
      // The projections announce each change of the version, and nothing else is reported.
      const codes = errors.mock.calls.map(([, error]) => error?.code)
      expect(new Set(codes)).toEqual(new Set(['GOETHE_FENCED']))
    },
  )
})

/** Sends the requests to the instances in turn. */
class Balancer {
  services: Service[] = []
  readonly #answers = new Map<Promise<unknown>, Service>()
  #count = 0

  add(service: Service): void {
    this.services.push(service)
  }

  /** Resolves when the instance has answered its requests. */
  async remove(service: Service): Promise<void> {
    this.services = this.services.filter((other) => other !== service)
    const own = [...this.#answers].filter(([, other]) => other === service)
    await Promise.all(own.map(([answer]) => answer))
  }

  /** Rejects unless the request succeeds. */
  async send(request: InjectOptions): Promise<string> {
    const service = this.services[this.#count++ % this.services.length]!
    const answer = service.api.inject(request)
    this.#answers.set(answer, service)
    const { statusCode, body } = await answer
    this.#answers.delete(answer)
    expect({ statusCode, body }).toEqual({ statusCode: 200, body })
    return body
  }
}

/** A customer for each account pays in, reads that in the read model, and pays a shop. */
class Load {
  readonly #balancer: Balancer
  readonly #progress = new EventEmitter()
  readonly #running: Promise<unknown>
  #rounds = 0
  #isStopped = false

  constructor(balancer: Balancer) {
    this.#balancer = balancer
    this.#running = this.#post('shop', 'open', { name: 'Shop' }).then(() =>
      Promise.all(accounts.map((account) => this.#customer(account))),
    )
    // The next call of `rounds` or `stop` rejects with the error.
    this.#running.catch(() => undefined)
  }

  /** Resolves when the customers have begun and finished some more rounds. */
  async rounds(): Promise<void> {
    const end = this.#rounds + 3 * accounts.length
    while (this.#rounds < end) await Promise.race([once(this.#progress, 'round'), this.#running])
  }

  /** Resolves to the number of bookings. */
  async stop(): Promise<number> {
    this.#isStopped = true
    await this.#running
    return 2 * this.#rounds
  }

  async #customer(account: string): Promise<void> {
    await this.#post(account, 'open', { name: 'Lotte' })
    for (let round = 1; !this.#isStopped; round++) {
      await this.#post(`${account}/deposits`, `in-${round}`, { cents: 10 })
      expect(await this.#get(`${account}/deposited`)).toEqual({ cents: 10 * round })
      await this.#post(`${account}/transfers`, `out-${round}`, { to: 'shop', cents: 3 })
      expect(await this.#get(account)).toMatchObject({ balance: 7 * round })
      this.#rounds++
      this.#progress.emit('round')
    }
  }

  #post(path: string, key: string, body: object): Promise<string> {
    const headers = { 'idempotency-key': key }
    return this.#balancer.send({ method: 'POST', url: `/accounts/${path}`, headers, body })
  }

  async #get(path: string): Promise<unknown> {
    return JSON.parse(await this.#balancer.send({ url: `/accounts/${path}` }))
  }
}
