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
type Values = unknown[] | undefined

/** One connection, as the log sees it. */
interface Line {
  send(text: string, values: Values): Promise<Result>
  /** The write for whose answer the log is waiting. */
  awaited?: { readonly values: Values } | undefined
  isReleased: boolean
}

/**
 * - 'statement': the database never gets it.
 * - 'answer': the database has finished it.
 * - 'patience': the process tries again while the database is still at work.
 * - 'mark': an append ends between its two commits.
 */
const losses = ['statement', 'answer', 'answer', 'patience', 'patience', 'mark'] as const

/** What poolers and later versions of PostgreSQL may answer. The log knows none of these. */
const unknownStates = ['XX000', '25P04', 'ZZ999']

/** The log waits in real time before it gives up a silent connection, so few losses are silent. */
const silentShare = 0.06

const appendText = /^call (.*)\.append\(/
const nameInText = /\/\* goethe (\S+) \*\//

export class Link implements PostgresPool {
  /** The share of statements that meet a loss. */
  lossShare = 0
  /** The statements that change the log, and that the database has not finished. */
  readonly #writes = new Set<Promise<unknown>>()
  /** The values of the writes that the log is about to send again. */
  readonly #unanswered = new Set<Values>()
  /** The connections that are running a statement, by the name in its comment. */
  readonly #running = new Map<string, PoolClient>()
  readonly #cut = new WeakSet<PoolClient>()
  readonly #pretended = new WeakSet<object>()
  #cutsNext = false
  #isDead = false
  #hasLastWrite = false
  #hasWritten = false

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
    let hasBegun = false
    // An export cannot repeat a statement of its snapshot, so only the death of its process interrupts it.
    let isExport = false
    const send: Line['send'] = (text, values) => {
      const answer = (borrowed ??= this.pool.connect()).then((client) =>
        this.#run(client, text, values),
      )
      const ended = (last = answer.catch(() => undefined))
      if (isWrite(text)) this.#writes.add(ended)
      void ended.then(() => this.#writes.delete(ended))
      return answer
    }
    const line: Line = { send, isReleased: false }
    const giveBack = async (destroy = false): Promise<void> => {
      line.isReleased = true
      if (line.awaited !== undefined) this.#unanswered.add(line.awaited.values)
      await last
      const client = await borrowed
      const leavesTransaction = hasBegun && (destroy || (isExport && this.#isDead))
      client?.release(this.#cut.has(client) || leavesTransaction)
    }
    return {
      query: (text, values) => {
        hasBegun ||= text.startsWith('begin')
        isExport ||= text.startsWith('begin isolation level repeatable read')
        if (text.includes('pg_stat_activity')) return this.#look(line, text, values as string[])
        return isExport && !this.#isDead ? send(text, values) : this.#query(line, text, values)
      },
      release: (destroy) => void giveBack(destroy),
    }
  }

  async #run(client: PoolClient, text: string, values: Values): Promise<Result> {
    if (this.#cutsNext && isWrite(text)) this.#terminate(client)
    const [, name = ''] = nameInText.exec(text) ?? []
    this.#running.set(name, client)
    try {
      return await client.query(text, values)
    } finally {
      this.#running.delete(name)
    }
  }

  /** The log looks for its statements, and ends the abandoned ones. Most get away, so that they race with their repetition. */
  async #look(line: Line, text: string, [pattern, abandoned]: string[]): Promise<Result> {
    if (this.random.chance(this.lossShare / 4)) throw lostConnection()
    const ended = abandoned!
      .split(' ')
      .filter((name) => this.#running.has(name) && this.random.chance(0.2))
    if (abandoned !== '' && ended.length === 0) return { rows: [] }
    for (const name of ended) this.#cut.add(this.#running.get(name)!)
    return line.send(text, [pattern, ended.join(' ')])
  }

  async #query(line: Line, text: string, values: Values): Promise<Result> {
    // The log would repeat this statement until its deadline, so its process dies a moment later.
    const isOwed = this.#unanswered.has(values)
    const isLast = this.#hasLastWrite && isWrite(text) && !isOwed
    if (isLast) this.#hasLastWrite = false
    // The log does not repeat a statement after one of its own errors. So the calls of a dead process end at once.
    else if (this.#isDead && !isOwed) throw new GoetheError('GOETHE_CLOSED', 'The process is dead')
    if (isWrite(text)) line.awaited = { values }
    const [outcome] = await Promise.allSettled([
      isLast || (!isOwed && this.random.chance(this.lossShare))
        ? this.#lose(line, text, values)
        : line.send(text, values),
    ])
    line.awaited = undefined
    // The log has given up this statement, and sends it again on another connection.
    if (line.isReleased) throw lostConnection()
    this.#unanswered.delete(values)
    if (this.#isDead && !isOwed)
      throw new GoetheError('GOETHE_OUTCOME_UNKNOWN', 'The process has died')
    if (outcome.status === 'fulfilled') {
      this.#hasWritten ||= isWrite(text)
      return outcome.value
    }
    const error = outcome.reason as Error & ServerError
    this.trace('a statement fails:', String(error), text, values?.[0])
    if (this.#pretended.has(error) || mayPass(error)) {
      if (isWrite(text)) this.#unanswered.add(values)
      throw error
    }
    // The log would repeat an error of its own SQL, and a second attempt might hide that bug.
    throw error.code?.startsWith('GT')
      ? error
      : new GoetheError('GOETHE_INTERNAL', `${error.code}: ${error.message}`, { cause: error })
  }

  async #lose(line: Line, text: string, values: Values): Promise<never> {
    const { random } = this
    const { send } = line
    const loss = random.pick(losses)
    const isSilent = !this.#isDead && random.chance(silentShare)
    this.trace('the link loses the', loss, isSilent ? 'in silence' : '')
    const [, schema] = appendText.exec(text) ?? []
    if (loss === 'patience') send(text, values).catch(() => undefined)
    else if (loss === 'mark' && schema) await send(`select ${schema}.write($1, $2, $3)`, values)
    else if (loss !== 'statement') await send(text, values)
    if (isSilent) return this.#beSilent(line, values)
    // A standby refuses a write before its promotion.
    const meetsStandby = loss === 'statement' && isWrite(text) && this.#hasWritten
    const code = random.pick([...unknownStates, meetsStandby ? '25006' : undefined, undefined])
    if (code === undefined) throw lostConnection()
    const error = Object.assign(new Error(`A trouble with ${code}`), { code, severity: 'FATAL' })
    this.#pretended.add(error)
    throw error
  }

  #beSilent(line: Line, values: Values): Promise<never> {
    if (line.awaited !== undefined && !line.isReleased) this.#unanswered.add(values)
    return new Promise(() => undefined)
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

interface ServerError {
  readonly severity?: string
  readonly code?: string
}

function isWrite(text: string): boolean {
  return /^call |\.write\(/.test(text)
}

/** True for a broken or ended connection, and for a deadlock. */
function mayPass({ severity, code = '' }: ServerError): boolean {
  return severity === undefined || /^(57P01|40P01)$/.test(code)
}
