/** Starts and kills the three processes, and reads their reports. */
import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Report, nowMs, report } from './reports.js'

export const processCount = 3

/** Only a hang takes this long. */
const stepMsMax = 120_000

export class Processes {
  readonly #address: string
  readonly #path: string
  readonly #file: number
  readonly #running: ChildProcess[]

  constructor(address: string, reportsPath: string) {
    this.#address = address
    this.#path = reportsPath
    this.#file = openSync(reportsPath, 'a')
    this.#running = Array.from({ length: processCount }, (_, slot) => this.#start(slot))
  }

  reports(): Report[] {
    for (const { exitCode, signalCode } of this.#running)
      assert.equal(exitCode ?? signalCode, null, 'A process has ended by itself')
    const lines = readFileSync(this.#path, 'utf8').split('\n').slice(0, -1)
    return lines.map((line) => JSON.parse(line) as Report)
  }

  /** The slot of the process that owns the shared directory. */
  async owner(): Promise<number> {
    const slotIn = (reports: Report[]): number => {
      const owner = reports.findLast(({ type }) => type === 'owner')
      return this.#running.findIndex(({ pid }) => pid === owner?.pid)
    }
    await this.#until('the directory has an owner', (reports) => slotIn(reports) >= 0)
    return slotIn(this.reports())
  }

  async replace(slot: number): Promise<void> {
    await this.#kill(this.#running[slot]!)
    this.#running[slot] = this.#start(slot)
  }

  /** Waits until each process has finished another render, and one of them has made another call. */
  async progress(): Promise<void> {
    const start = this.reports().length
    await this.#until('all processes go on', (reports) => {
      const news = reports.slice(start)
      const hasRendered = ({ pid }: ChildProcess): boolean =>
        news.some((one) => one.pid === pid && one.type === 'rendered')
      return this.#running.every(hasRendered) && news.some(({ type }) => type === 'call')
    })
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#running.map((child) => this.#kill(child)))
    closeSync(this.#file)
  }

  #start(slot: number): ChildProcess {
    const args = [process.argv[1]!, '--worker', String(slot), '--address', this.#address]
    return spawn(process.execPath, args, { stdio: ['pipe', 'inherit', 'inherit', this.#file] })
  }

  async #kill(child: ChildProcess): Promise<void> {
    report('kill', child.pid, this.#file)
    if (child.kill('SIGKILL')) await once(child, 'exit')
  }

  async #until(goal: string, isMet: (reports: Report[]) => boolean): Promise<void> {
    for (const endMs = nowMs() + stepMsMax; !isMet(this.reports()); await sleep(200))
      assert.ok(nowMs() < endMs, `The run hangs while it waits until ${goal}`)
  }
}
