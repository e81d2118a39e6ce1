/** Starts the processes, signals them, and collects their reports. */
import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync, readSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Report, ofType } from './reports.js'

const processCount = 4

/** Only a hang takes this long. */
const stepMsMax = 120_000

export class Workers {
  readonly reports: Report[] = []
  readonly running: Set<ChildProcess> = new Set()
  readonly #address: string
  readonly #written: number
  readonly #read: number
  #started = 0
  #rest = ''

  constructor(address: string, reportsPath: string) {
    this.#address = address
    this.#written = openSync(reportsPath, 'a')
    this.#read = openSync(reportsPath, 'r')
  }

  /** Replaces the killed processes. */
  fill(): void {
    while (this.running.size < processCount) {
      const args = ['--worker', String(++this.#started), '--address', this.#address]
      this.running.add(
        spawn(process.execPath, [process.argv[1]!, ...args], {
          stdio: ['pipe', 'inherit', 'inherit', this.#written],
        }),
      )
    }
  }

  any(): ChildProcess {
    return [...this.running][Math.floor(Math.random() * this.running.size)]!
  }

  async kill(worker: ChildProcess): Promise<void> {
    this.running.delete(worker)
    if (worker.kill('SIGKILL')) await once(worker, 'exit')
  }

  /** Waits until each process but the paused one has written and read again, and the consumer has gone on. */
  async progress(paused?: ChildProcess): Promise<void> {
    this.#readReports()
    const start = this.reports.length
    await this.until('all processes go on', () => {
      const news = this.reports.slice(start)
      const hasGoneOn = ({ pid }: ChildProcess): boolean => {
        const own = news.filter((report) => report.pid === pid)
        return ofType(own, 'wrote').length > 3 && ofType(own, 'read').length > 0
      }
      const awake = [...this.running].filter((worker) => worker !== paused)
      return awake.every(hasGoneOn) && ofType(news, 'acked').length > 0
    })
  }

  async until(goal: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
    const endMs = performance.now() + stepMsMax
    for (; ; await sleep(50)) {
      for (const { exitCode, signalCode } of this.running)
        assert.equal(exitCode ?? signalCode, null, 'A process has ended by itself')
      this.#readReports()
      if (await isMet()) return
      assert.ok(performance.now() < endMs, `The run hangs while it waits until ${goal}`)
    }
  }

  async stopWriting(): Promise<void> {
    for (const { stdin } of this.running) stdin!.write('stop\n')
    await this.until(
      'the writes end',
      () => ofType(this.reports, 'stopped').length === processCount,
    )
  }

  /** Lets each process close its log and end by itself. */
  async end(): Promise<void> {
    const signal = AbortSignal.timeout(stepMsMax)
    const exits = [...this.running].map((worker) => once(worker, 'exit', { signal }))
    for (const { stdin } of this.running) stdin!.end()
    for (const exit of await Promise.all(exits)) assert.deepEqual(exit, [0, null])
    this.#readReports()
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.running].map((worker) => this.kill(worker)))
    closeSync(this.#written)
    closeSync(this.#read)
  }

  #readReports(): void {
    const buffer = Buffer.allocUnsafe(64 * 1024)
    for (let size; (size = readSync(this.#read, buffer)) > 0;) {
      const lines = (this.#rest + buffer.toString('utf8', 0, size)).split('\n')
      this.#rest = lines.pop()!
      for (const line of lines) this.reports.push(JSON.parse(line) as Report)
    }
  }
}
