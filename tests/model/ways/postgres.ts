import { setTimeout } from 'node:timers/promises'
import type { EventLogApi, GoetheError } from '@goethe/core'
// Not by their names, because the clone of `--checkout` may lack the package.
import * as postgres from '@goethe/postgres'
import { check } from '../check.js'
import { block, createReleasedSchema, upgrade } from '../postgres/administrator.js'
import { Link } from '../postgres/link.js'
import { type Database, databaseAt } from '../postgres/server.js'
import type { Copy, Transaction, Upkeep, Way, WayOptions } from './way.js'

interface Process {
  readonly log: postgres.PostgresLog
  readonly link: Link
  /** True once it closes or dies. */
  hasEnded?: true
}

/**
 * Several logs on one schema stand for processes, and each call goes to any of them. They close and die. In most
 * seeds they lose statements and answers all the time. That counts as no fault, because no caller may notice it.
 * Some seeds begin on the schema of the last release, which is upgraded in the middle of their calls.
 */
export class PostgresWay implements Way {
  readonly isRemote = true
  readonly repeatsCalls = true
  readonly reordersResponses = true
  readonly lacks: readonly string[] = ['branches']
  readonly #database: Database
  #schema = ''
  /** True while the log is in a schema that the last release has created. No later seed reuses such a schema. */
  #isOfLastRelease: boolean
  /** The upgrade begins after so many more uses of a log. */
  #usesBeforeUpgrade = Infinity
  #isUpgraded = false
  #upgrading: Promise<void> | undefined
  readonly #lossShare: number
  #processes: Process[] = []
  /** The first failure of work in the background. */
  #failure: GoetheError | undefined

  constructor(private readonly options: WayOptions) {
    this.#database = databaseAt(options.database!)
    this.#isOfLastRelease = options.random.chance(0.2)
    this.#lossShare = options.random.pick([0, 0.02, 0.1, 0.3])
  }

  get log(): EventLogApi {
    return this.#pick().log
  }

  get movesTimes(): boolean {
    return this.#isOfLastRelease && !this.#isUpgraded
  }

  get forUpkeep(): Upkeep {
    return this.#pick().log
  }

  async begin(): Promise<Transaction> {
    const client = await this.#database.pool.connect()
    let log: postgres.TransactionLog
    try {
      const visible = this.options.random.chance(0.7) ? 'afterCommit' : 'atCommit'
      log = this.#pick().log.within(client, { visible })
    } catch (error) {
      client.release()
      throw error
    }
    await client.query('begin')
    const end = async (how: string): Promise<void> => {
      try {
        await client.query(how)
      } catch (error) {
        throw postgres.errorOfCommit(error)
      } finally {
        client.release()
      }
    }
    return { log, query: (text) => client.query(text), end }
  }

  async openCopy(): Promise<Copy> {
    const { pool, schemas } = this.#database
    const schema = schemas.take()
    const { log, link } = await this.#open({
      schema,
      createSchema: true,
      holdScheduled: true,
      retentionIntervalMs: 1e12,
    })
    const drop = async (): Promise<void> => {
      await log.close()
      while (link.isWriting) await setTimeout(1)
      await schemas.giveBack(pool, schema)
    }
    return { log, drop }
  }

  async interrupt(): Promise<void> {
    const { random } = this.options
    const ending = random.shuffle(this.#processes).slice(0, random.int(1, 3))
    for (const process of ending) {
      if (random.chance(0.7)) process.link.die()
      process.hasEnded = true
    }
    if (random.chance(0.3)) this.#pick().link.cut()
    await Promise.all(ending.map(({ log }) => log.close()))
  }

  async disconnect(): Promise<void> {
    const { random, trace } = this.options
    if (random.chance(0.7)) this.#pick().link.cut()
    if (random.chance(0.4)) return
    trace('an administrator takes a lock')
    await block(this.#database.pool, this.#schema, random)
  }

  async settle(): Promise<void> {
    await this.#upgrading
    while (this.#processes.some(({ link }) => link.isWriting)) await setTimeout(1)
    check('A refusal has a reason', this.#failure === undefined, 'a log emits', this.#failure)
  }

  /** Only rows count, because PostgreSQL keeps old bytes in its files. */
  async storedBytes(): Promise<[string, Buffer][]> {
    const { pool } = this.#database
    const names =
      "select format('%I.%I', schemaname, tablename) as table from pg_tables where schemaname = $1"
    // One statement locks all tables, so it could deadlock with an upgrade.
    await this.#upgrading
    const dumps = (await pool.query(names, [this.#schema])).rows.map(({ table }) => {
      return `select '${table}' as name, coalesce(string_agg(t::text, ''), '') as text from ${table} t`
    })
    const { rows } = await pool.query(dumps.join(' union all '))
    return rows.map(({ name, text }) => [name, Buffer.from(text)])
  }

  /** Replaces the processes that have ended, or all of them if none has. */
  async reopen(how?: 'empty'): Promise<void> {
    if (how === 'empty') await this.#takeSchema()
    const ended = this.#processes.filter(({ hasEnded }) => hasEnded)
    const hasDied = this.#processes.some(({ link }) => link.isDead)
    await this.#close(ended.length > 0 ? ended : this.#processes)
    const length = Math.max(this.options.random.int(2, 3) - this.#processes.length, 1)
    this.#processes.push(...(await Promise.all(Array.from({ length }, () => this.#open()))))
    // `appendDue` runs retention if it has never run. The history expects that only from `enforceRetention`.
    if (how === 'empty') await this.#processes[0]!.log.enforceRetention()
    if (hasDied) await this.#outliveTheDead()
  }

  async close(): Promise<void> {
    await this.#close(this.#processes)
    const { pool, schemas } = this.#database
    if (this.#isOfLastRelease) await pool.query(`drop schema "${this.#schema}" cascade`)
    else await schemas.giveBack(pool, this.#schema)
    this.#isOfLastRelease = false
    this.#usesBeforeUpgrade = Infinity
  }

  async #takeSchema(): Promise<void> {
    const { pool, schemas } = this.#database
    if (this.#processes.length > 0) await this.close()
    this.#schema = this.#isOfLastRelease ? await createReleasedSchema(pool) : schemas.take()
    if (this.#isOfLastRelease) this.#usesBeforeUpgrade = this.options.random.int(5, 100)
  }

  #beginUpgrade(): void {
    const { trace } = this.options
    trace('the upgrade begins')
    this.#upgrading = upgrade(this.#database.pool, this.#schema).then(() => {
      this.#isUpgraded = true
      trace('the upgrade has ended')
    })
    // `settle` reports a failure.
    this.#upgrading.catch(() => undefined)
  }

  #pick(): Process {
    if (--this.#usesBeforeUpgrade === 0) this.#beginUpgrade()
    const living = this.#processes.filter(({ hasEnded }) => !hasEnded)
    return this.options.random.pick(living.length > 0 ? living : this.#processes)
  }

  async #open(options?: postgres.PostgresLogOptions): Promise<Process> {
    const { random, trace, logOptions } = this.options
    const { clock, holdScheduled, index = {}, retentionIntervalMs } = logOptions()
    const link = new Link(this.#database.pool, random, trace)
    const log = await postgres.openPostgresLog(link, {
      schema: this.#schema,
      createSchema: !this.#isOfLastRelease,
      // No machine is too slow for this.
      deadlineMs: 300_000,
      pollIntervalMs: random.pick([10, 30]),
      clock,
      holdScheduled,
      index,
      retentionIntervalMs,
      ...options,
    })
    link.lossShare = this.#lossShare
    return { log: log.on('error', (error) => link.isDead || (this.#failure ??= error)), link }
  }

  async #close(ending: readonly Process[]): Promise<void> {
    await Promise.all(ending.map(({ log }) => log.close()))
    await this.settle()
    this.#processes = this.#processes.filter((process) => !ending.includes(process))
  }

  /** Brings about now what the log does some time after a death, so that the history finds it in the same round. */
  async #outliveTheDead(): Promise<void> {
    const { log } = this.#pick()
    // Any append marks the events that the dead have left.
    await log.unschedule('none', 'none')
    await log.waitForErasure()
    // No consumer runs between the rounds. The database counts the silence of an instance in real time.
    await this.#database.pool.query(`update "${this.#schema}".instances set lives_until = now()`)
  }
}
