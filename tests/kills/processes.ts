/** Starts copies of the running program, kills them, and collects their reports. */
import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync, readSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Reported, type Typed, nowMs, writeReport } from './reports.js'

/** Only a hang takes this long. */
const stepMsMax = 120_000

export class Processes<Job, Message extends Typed> implements AsyncDisposable {
  /** The oldest comes first. */
  running: readonly ChildProcess[] = []
  readonly #reports: Reported<Message>[] = []
  readonly #written: number
  readonly #read: number
  #rest = ''
  #started = 0

  /** The folder gets the file of the reports. */
  constructor(folder: string) {
    this.#written = openSync(join(folder, 'reports'), 'a')
    this.#read = openSync(join(folder, 'reports'), 'r')
  }

  /** The process gets its job as JSON in the option `--worker`. */
  start(job: Job): ChildProcess {
    const child = spawn(process.execPath, [process.argv[1]!, '--worker', JSON.stringify(job)], {
      stdio: ['pipe', 'inherit', 'inherit', this.#written],
    })
    this.running = [...this.running, child]
    return child
  }

  /** Starts processes until `count` are running. No two get the same name. */
  fill(count: number, jobOf: (name: string) => Job): void {
    while (this.running.length < count) this.start(jobOf(String(++this.#started)))
  }

  any(): ChildProcess {
    return this.running[Math.floor(Math.random() * this.running.length)]!
  }

  withPid(pid: number | undefined): ChildProcess | undefined {
    return this.running.find((child) => child.pid === pid)
  }

  /** Waits until a running process owns the shared directory. The processes must call `reportOwnership`. */
  owner(): Promise<ChildProcess> {
    return this.until('the directory has an owner', (reports) =>
      this.withPid(reports.findLast(({ type }) => type === 'owner')?.pid),
    )
  }

  async kill(child: ChildProcess): Promise<void> {
    this.assertRunning()
    writeReport({ type: 'kill' }, child.pid, this.#written)
    await this.#kill(child)
    assert.equal(child.signalCode, 'SIGKILL', 'A process has ended by itself')
  }

  assertRunning(): void {
    for (const { exitCode, signalCode } of this.running)
      assert.equal(exitCode ?? signalCode, null, 'A process has ended by itself')
  }

  /** Returns all reports so far. Throws if a process has ended by itself. */
  reports(): readonly Reported<Message>[] {
    this.assertRunning()
    const buffer = Buffer.allocUnsafe(64 * 1024)
    for (let size; (size = readSync(this.#read, buffer)) > 0;) {
      const lines = (this.#rest + buffer.toString('utf8', 0, size)).split('\n')
      this.#rest = lines.pop()!
      for (const line of lines) this.#reports.push(JSON.parse(line) as Reported<Message>)
    }
    return this.#reports
  }

  /** Waits until `find` returns a truthy value, and resolves with it. `recent` has the reports since this call. */
  async until<Found>(
    goal: string,
    find: (
      reports: readonly Reported<Message>[],
      recent: readonly Reported<Message>[],
    ) => Found | undefined | Promise<Found>,
    timeoutMs = stepMsMax,
  ): Promise<Found> {
    const start = this.reports().length
    for (const endMs = nowMs() + timeoutMs; ; await sleep(20)) {
      const reports = this.reports()
      const found = await find(reports, reports.slice(start))
      if (found) return found
      assert.ok(nowMs() < endMs, `The run hangs while it waits until ${goal}`)
    }
  }

  /** Sends each process a line, and waits until each has reported 'stopped'. */
  async stopWriting(): Promise<void> {
    for (const { stdin } of this.running) stdin!.write('stop\n')
    await this.until(
      'the writes end',
      (reports) => reports.filter(({ type }) => type === 'stopped').length === this.running.length,
    )
  }

  /** Ends the input of each process, which must then exit without an error. */
  async end(): Promise<void> {
    this.assertRunning()
    const signal = AbortSignal.timeout(stepMsMax)
    const exits = this.running.map((child) => once(child, 'exit', { signal }))
    for (const { stdin } of this.running) stdin!.end()
    for (const exit of await Promise.all(exits)) assert.deepEqual(exit, [0, null])
    this.running = []
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.running.map((child) => this.#kill(child)))
    closeSync(this.#written)
    closeSync(this.#read)
  }

  async #kill(child: ChildProcess): Promise<void> {
    this.running = this.running.filter((other) => other !== child)
    if (child.kill('SIGKILL')) await once(child, 'exit')
  }
}

/** A process that works until it is killed calls this, so that it does not outlive its parent. */
export function endWithParent(): void {
  process.stdin.resume().on('end', () => process.exit(1))
}
