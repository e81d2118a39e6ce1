/** What the processes of a service do all day, at once and without a pause. No call may fail, and no work may be lost. */
import type { ConsumerApi } from '@goethe/core/internal/api'
import type { Pool } from 'pg'
import { expect } from 'vitest'
import type { PostgresLog } from '../src/index.js'

export class Workload {
  readonly #logs: PostgresLog[] = []
  readonly #workers: ConsumerApi[] = []
  readonly #loops: Promise<void>[] = []
  readonly #failures: unknown[] = []
  /** How many rounds each activity of each process has had. */
  readonly #rounds = new Map<string, number>()
  readonly #sent = new Set<string>()
  readonly #handled = { ordered: [] as string[], limited: [] as string[] }
  readonly #read: string[][] = []
  #isStopping = false

  add(log: PostgresLog, pool: Pool): void {
    const name = `process-${this.#logs.push(log)}`
    const job = (text: string) => (this.#sent.add(text), { tags: [`process:${name}`], data: text })
    this.#repeat(`${name} appends`, async (round, text) => {
      await log.appendAll([
        { topic: name, payloads: text, expect: round === 0 ? 'empty' : round },
        { topic: 'jobs', payloads: job(text) },
      ])
    })
    this.#repeat(`${name} commits`, async (_round, text) => {
      const client = await pool.connect()
      try {
        await client.query('begin')
        const { receipt } = await log.within(client).append('jobs', job(text))
        await client.query('commit')
        await receipt()
      } finally {
        client.release()
      }
    })
    this.#repeat(`${name} schedules`, async (_round, text) => {
      await log.schedule('jobs', job(text), { key: text.replaceAll(' ', '-'), delayMs: 0 })
      await log.cursors()
      await log.describeConsumer('jobs', 'ordered')
      await log.read('jobs', { match: { tags: [`process:${name}`] }, limit: 5 }).toArray()
    })
    this.#work(log.consumer('jobs', 'ordered', { orderBy: 'process' }), this.#handled.ordered)
    this.#work(
      log.consumer('jobs', 'limited', { limit: { name: 'all', concurrency: 32 } }),
      this.#handled.limited,
    )
    this.#follow(log)
  }

  /** Resolves when each activity has had some more rounds. */
  async progress(): Promise<void> {
    const before = new Map(this.#rounds)
    const isBehind = () =>
      [...this.#rounds].some(([name, rounds]) => rounds < before.get(name)! + 5)
    await expect.poll(() => this.#failures.length > 0 || !isBehind()).toBe(true)
    expect(this.#failures).toEqual([])
  }

  async finish(): Promise<void> {
    await this.#stop()
    await this.#logs[0]!.appendDue()
    const stored = (await this.#logs[0]!.read('jobs').toArray()).map(({ data }) => data as string)
    expect(stored.toSorted()).toEqual([...this.#sent].toSorted())
    await Promise.all(this.#workers.map((worker) => worker.idle()))
    await expect.poll(() => this.#read.every((read) => read.length >= stored.length)).toBe(true)
    expect(this.#failures).toEqual([])
    for (const read of this.#read) expect(read).toEqual(stored)
    expect(new Set(this.#handled.limited)).toEqual(this.#sent)
    // The sort is stable, so each process's jobs stay in the order in which they came.
    const byProcess = (texts: Iterable<string>) =>
      [...texts].sort((a, b) => a.split(' ')[0]!.localeCompare(b.split(' ')[0]!))
    expect(byProcess(new Set(this.#handled.ordered))).toEqual(byProcess(stored))
    for await (const step of this.#logs.at(-1)!.verify())
      expect(step).not.toMatchObject({ type: 'problem' })
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#stop()
    await Promise.all(this.#logs.map((log) => log.close()))
  }

  async #stop(): Promise<void> {
    this.#isStopping = true
    await Promise.all(this.#loops)
  }

  #repeat(name: string, act: (round: number, text: string) => Promise<void>): void {
    this.#rounds.set(name, 0)
    const loop = async () => {
      for (let round = 0; !this.#isStopping; this.#rounds.set(name, ++round))
        await act(round, `${name} ${round}`)
    }
    this.#loops.push(loop().catch(this.#fail))
  }

  #work(worker: ConsumerApi, handled: string[]): void {
    this.#workers.push(worker)
    worker
      .run(({ data }) => void handled.push(data as string), { concurrency: 16 })
      .catch(this.#fail)
  }

  #follow(log: PostgresLog): void {
    const read: string[] = []
    this.#read.push(read)
    const loop = async () => {
      for await (const { data } of log.read('jobs', { follow: true })) read.push(data as string)
    }
    loop().catch(this.#fail)
  }

  readonly #fail = (error: unknown): void => void this.#failures.push(error)
}
