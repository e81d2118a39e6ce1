/** The writes of one process. It reports each one that the log has acknowledged or refused. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { AppendOptions, NewEvent, ReadOptions, Receipt } from '@goethe/core'
import {
  type PostgresLog,
  type PostgresPool,
  type Staged,
  errorOfCommit,
  isGoetheError,
} from '@goethe/postgres'
import { type Way, report } from './reports.js'

const customers = 16

/** The next event of a series. */
interface Attempt {
  readonly topic: string
  readonly text: string
  readonly condition: AppendOptions
}

export class Writer {
  readonly ways: Record<Way, () => Promise<unknown>> = {
    plain: () => Promise.all([this.#plain(), this.#plain()]),
    key: () => this.#withKey(),
    expect: () => this.#withExpect(),
    unless: () => this.#withUnless(),
    within: () => this.#inTransaction(),
    beside: () => Promise.all([this.#sideBySide(), this.#sideBySide()]),
    schedule: () => this.#schedule(),
  }

  readonly #name: string
  readonly #log: PostgresLog
  readonly #pool: PostgresPool
  readonly #counts = { plain: 0, timers: 0, commits: 0, attempts: 0 }

  constructor(name: string, log: PostgresLog, pool: PostgresPool) {
    this.#name = name
    this.#log = log
    this.#pool = pool
  }

  async #plain(): Promise<void> {
    const text = `plain-${this.#name} ${++this.#counts.plain}`
    acknowledge('plain', text, await this.#log.append('orders', eventOf(text)))
  }

  /** All processes send the same events with the same keys. Each one repeats the last event, and adds the next. */
  async #withKey(): Promise<void> {
    const { number } = await this.#last('orders', { match: { tags: ['series:key'] } })
    const send = async (text: string): Promise<void> => {
      const event = { payload: text, tags: ['series:key', 'customer:key'] }
      acknowledge('key', text, await this.#log.append('orders', event, { idempotencyKey: text }))
    }
    await Promise.all([Math.max(number, 1), number + 1].map((one) => send(`key ${one}`)))
  }

  async #withExpect(): Promise<void> {
    await this.#race('expect', await this.#nextByExpect())
  }

  async #withUnless(): Promise<void> {
    await this.#race('unless', await this.#nextByUnless('unless'))
  }

  async #nextByExpect(): Promise<Attempt> {
    const { number } = await this.#last('tickets')
    const text = `expect ${number + 1} ${this.#newAttempt()}`
    return { topic: 'tickets', text, condition: { expect: number } }
  }

  async #nextByUnless(series: string): Promise<Attempt> {
    const match = { tags: [`series:${series}`] }
    const { number, id } = await this.#last('orders', { match })
    const text = `${series} ${number + 1} ${this.#newAttempt()}`
    return { topic: 'orders', text, condition: { unless: { match, after: id } } }
  }

  /** All processes count in one series, and only the condition keeps two of them from storing the same number. */
  async #race(way: Way, { topic, text, condition }: Attempt): Promise<void> {
    try {
      acknowledge(way, text, await this.#log.append(topic, eventOf(text), condition))
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_CONFLICT')) throw error
      report({ type: 'refused', text })
    }
  }

  async #schedule(): Promise<void> {
    const text = `timer-${this.#name} ${++this.#counts.timers}`
    await this.#log.schedule('orders', eventOf(text), { key: keyOf(text), delayMs: 200 })
    report({ type: 'wrote', way: 'schedule', scheduled: text })
  }

  /** Commits a row, an event and a job together. Only the receipt tells whether that has happened. */
  async #inTransaction(): Promise<void> {
    const text = `within-${this.#name} ${this.#counts.commits + 1} ${this.#newAttempt()}`
    let staged: Staged<Receipt> | undefined
    await transact(this.#pool, async (client) => {
      await client.query('insert into own_rows values ($1)', [text])
      staged = await this.#log.within(client).append('orders', eventOf(text))
      const job = jobOf(text)
      await this.#log
        .within(client)
        .schedule('orders', eventOf(job), { key: keyOf(job), delayMs: 0 })
      await sleep(Math.random() * 50)
      await client.query(Math.random() < 0.1 ? 'rollback' : 'commit')
    })
    const receipt = await receiptOf(staged)
    if (!receipt) return report({ type: 'refused', text })
    this.#counts.commits++
    acknowledge('within', text, receipt)
  }

  /** Races the plain appends, or other such transactions. Half of them ask for no receipt, so only their rows tell of them. */
  async #sideBySide(): Promise<void> {
    const series = ['expect', 'unless', 'beside-a', 'beside-b'][Math.floor(Math.random() * 4)]!
    const next = await (series === 'expect' ? this.#nextByExpect() : this.#nextByUnless(series))
    const text = `${next.text}${besideMark}`
    let staged: Staged<Receipt> | undefined
    await transact(this.#pool, async (client) => {
      await client.query('insert into own_rows values ($1)', [text])
      const events = this.#log.within(client, { visible: 'afterCommit' })
      staged = await events.append(next.topic, eventOf(text), next.condition)
      await client.query('commit').catch((error: unknown) => {
        if (!isGoetheError(errorOfCommit(error), 'GOETHE_CONFLICT')) throw error
      })
    })
    if (Math.random() < 0.5) return
    const receipt = await receiptOf(staged)
    if (receipt) acknowledge('beside', text, receipt)
    else report({ type: 'refused', text })
  }

  async #last(topic: string, options: ReadOptions = {}): Promise<{ number: number; id: bigint }> {
    const [event] = await this.#log.read(topic, { ...options, reverse: true, limit: 1 }).toArray()
    return { number: Number(event?.text().split(' ')[1] ?? 0), id: event?.id ?? 0n }
  }

  #newAttempt(): string {
    return `${this.#name}.${++this.#counts.attempts}`
  }
}

/** Ends the text of an event whose transaction has `visible: 'afterCommit'`. */
export const besideMark = '.beside'

/** Resolves to undefined after a rollback. */
async function receiptOf(staged: Staged<Receipt> | undefined): Promise<Receipt | undefined> {
  try {
    return await staged?.receipt()
  } catch (error) {
    if (!isGoetheError(error, 'GOETHE_ABORTED')) throw error
    return undefined
  }
}

/** The text of the job that a transaction schedules beside its event. */
export function jobOf(text: string): string {
  return text.replace('within', 'job')
}

function eventOf(text: string): NewEvent {
  const customer = Math.floor(Math.random() * customers)
  return { payload: text, tags: [`series:${text.split(' ')[0]}`, `customer:${customer}`] }
}

function keyOf(text: string): string {
  return text.replaceAll(' ', '-')
}

function acknowledge(way: Way, text: string, { firstSequence, firstId }: Receipt): void {
  report({ type: 'wrote', way, appended: { text, sequence: firstSequence, id: String(firstId) } })
}

type Client = Awaited<ReturnType<PostgresPool['connect']>>

/** Runs the work after BEGIN. It resolves also if the database has crashed or is down. */
async function transact(
  pool: PostgresPool,
  work: (client: Client) => Promise<void>,
): Promise<void> {
  let client: Client | undefined
  try {
    client = await pool.connect()
    await client.query('begin')
    await work(client)
    client.release()
  } catch (error) {
    client?.release(true)
    const { code = '', message } = error as { code?: string; message: string }
    const isOutage =
      /^(57P|ECONN|EPIPE)/.test(code) || /Connection terminated|connection error/.test(message)
    if (!isOutage) throw error
  }
}
