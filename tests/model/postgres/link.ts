/**
 * A link connects one process to the database. It loses statements and answers, and ends with its process.
 *
 * All links borrow the connections of one pool. A connection whose loss was only pretended goes back there.
 */
import { GoetheError } from '@goethe/core'
import type { PostgresConnection, PostgresPool } from '@goethe/postgres'
import type { Random } from '../../../packages/core/tests-support/random.js'
import type { Pool, PoolClient } from '../../../packages/postgres/tests-support/driver.js'
import { lostConnection } from '../../../packages/postgres/tests-support/faulty-pool.js'

type Result = { rows: unknown[] }
type Send = (text: string, values?: unknown[]) => Promise<Result>

/**
 * - 'statement': the database never gets it.
 * - 'answer': the database has finished it.
 * - 'patience': the process tries again while the database is still at work.
 * - 'mark': an append ends between its two commits.
 */
const losses = ['statement', 'answer', 'answer', 'patience', 'patience', 'mark'] as const

const appendText = /^call (.*)\.append\(/

export class Link implements PostgresPool {
  /** The share of statements that meet a loss. */
  lossShare = 0
  /** The statements that change the log, and that the database has not finished. */
  readonly #writes = new Set<Promise<unknown>>()
  /** The values of the writes that the log is about to send again. */
  readonly #unanswered = new Set<unknown[] | undefined>()
  readonly #cut = new WeakSet<PoolClient>()
  #cutsNext = false
  #isDead = false
  #hasLastWrite = false

  constructor(
    private readonly pool: Pool,
    private readonly random: Random,
    private readonly trace: (...facts: unknown[]) => void,
  ) {}

  get isDead(): boolean {
    return this.#isDead
  }

  get isWriting(): boolean {
    return this.#writes.size + this.#unanswered.size > 0
  }

  /** The process gets no more answers. Its next write meets a loss, and is its last statement. */
  die(): void {
    this.#isDead = true
    this.#hasLastWrite = true
  }

  /** Makes the server end the connection of the next write, in the middle of it or just after it. */
  cut(): void {
    this.#cutsNext = true
  }

  async connect(): Promise<PostgresConnection> {
    let borrowed: Promise<PoolClient> | undefined
    let last: Promise<unknown> | undefined
    // An export cannot repeat a statement of its snapshot, so only the death of its process interrupts it.
    let isExport = false
    const send: Send = (text, values) => {
      const answer = (borrowed ??= this.pool.connect()).then((client) => {
        if (this.#cutsNext && isWrite(text)) this.#terminate(client)
        return client.query(text, values)
      })
      const ended = (last = answer.catch(() => undefined))
      if (isWrite(text)) this.#writes.add(ended)
      void ended.then(() => this.#writes.delete(ended))
      return answer
    }
    const giveBack = async (): Promise<void> => {
      await last
      const client = await borrowed
      if (isExport && this.#isDead) await client?.query('rollback')
      client?.release(this.#cut.has(client))
    }
    return {
      query: (text, values) => {
        isExport ||= text.startsWith('begin isolation level repeatable read')
        return isExport && !this.#isDead ? send(text, values) : this.#query(send, text, values)
      },
      release: () => void giveBack(),
    }
  }

  async #query(send: Send, text: string, values?: unknown[]): Promise<Result> {
    // The log would repeat this statement until its deadline, so its process dies a moment later.
    const isOwed = this.#unanswered.has(values)
    const isLast = this.#hasLastWrite && isWrite(text) && !isOwed
    if (isLast) this.#hasLastWrite = false
    // The log does not repeat a statement after one of its own errors. So the calls of a dead process end at once.
    else if (this.#isDead && !isOwed) throw new GoetheError('GOETHE_CLOSED', 'The process is dead')
    const [outcome] = await Promise.allSettled([
      isLast || (!isOwed && this.random.chance(this.lossShare))
        ? this.#lose(send, text, values)
        : send(text, values),
    ])
    this.#unanswered.delete(values)
    if (this.#isDead && !isOwed)
      throw new GoetheError('GOETHE_OUTCOME_UNKNOWN', 'The process has died')
    if (outcome.status === 'fulfilled') return outcome.value
    this.trace('a statement fails:', String(outcome.reason), text, values?.[0])
    if (isWrite(text) && mayPass(outcome.reason)) this.#unanswered.add(values)
    throw outcome.reason
  }

  async #lose(send: Send, text: string, values?: unknown[]): Promise<never> {
    const loss = this.random.pick(losses)
    this.trace('the link loses the', loss)
    const [, schema] = appendText.exec(text) ?? []
    if (loss === 'patience') send(text, values).catch(() => undefined)
    else if (loss === 'mark' && schema) await send(`select ${schema}.write($1, $2, $3)`, values)
    else if (loss !== 'statement') await send(text, values)
    throw lostConnection()
  }

  #terminate(client: PoolClient): void {
    this.#cutsNext = false
    this.#cut.add(client)
    const { processID } = client as PoolClient & Backend
    void this.pool.query('select pg_terminate_backend($1)', [processID])
  }
}

/** The types of `pg` lack this property. */
interface Backend {
  readonly processID: number
}

function isWrite(text: string): boolean {
  return /^call |\.write\(/.test(text)
}

/** True for a broken or ended connection, and for a deadlock. */
function mayPass(error: unknown): boolean {
  const { severity, code = '' } = error as { severity?: string; code?: string }
  return severity === undefined || /^(57P01|40P01)$/.test(code)
}
