import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdtempSync, openSync, readSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { openLog } from '@goethe/store'
import type { Report } from './worker.js'

const processCount = 4

/** Only a hang takes this long. */
const stepMsMax = 120_000

/** Resolves with a summary. Rejects if a promise is broken. */
export async function killAndCheck(killCount: number): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'goethe-kills-'))
  // The path is too long for a socket.
  const directory = join(folder, 'log-'.repeat(30))
  const all: Worker[] = []
  const running = (): Worker[] => all.filter(({ isKilled }) => !isKilled)
  const reports = <Type extends Report['type']>(type: Type) =>
    all.flatMap((worker) => worker.reports).filter(isOfType(type))
  try {
    let ofOwners = 0
    const kill = async (worker: Worker): Promise<void> => {
      await worker.kill()
      if (worker.reports.findLast(isOfType('appended'))?.isOwner) ofOwners++
    }
    for (let kills = 0; ;) {
      while (running().length < processCount) all.push(new Worker(folder, directory, all.length))
      await progressOf(running())
      if (kills === killCount) break
      const owner = running().find(({ reports }) => reports.findLast(isOfType('appended'))!.isOwner)
      await kill(owner ?? running()[0]!)
      // Every fifth kill hits any process, at about the time when one takes over.
      if (++kills % 5 !== 4 || kills === killCount) continue
      await sleep(Math.random() * 100)
      await kill(running()[Math.floor(Math.random() * running().length)]!)
      kills++
    }
    for (const worker of running()) worker.child.stdin!.write('stop\n')
    await until(running(), () => reports('stopped').length === processCount)
    await until(running(), () => {
      const handled = new Set(reports('handled').map(({ text }) => text))
      return reports('appended').every(({ text }) => handled.has(text))
    })
    await Promise.all(running().map((worker) => worker.end()))
    const stored = await check(directory, [...reports('appended'), ...reports('read')])
    return (
      `${killCount} kills, at least ${ofOwners} of the owner: ${reports('appended').length} appends acknowledged, ` +
      `${stored} stored, ${reports('handled').length} deliveries, 0 lost, 0 doubled`
    )
  } finally {
    await Promise.all(all.map((worker) => worker.kill()))
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Resolves with the number of events. */
async function check(
  directory: string,
  seen: readonly { text: string; sequence: number }[],
): Promise<number> {
  const sockets = readdirSync(directory).filter((name) => name.endsWith('.sock'))
  assert.deepEqual(sockets, [], 'Sockets are left')
  await using log = await openLog(directory, { create: false })
  const texts = (await log.read('orders').toArray()).map((event) => event.text())
  for (const { text, sequence } of seen) assert.equal(texts[sequence - 1], text, 'An event is lost')
  const counts = new Map<string, number>()
  for (const text of texts) {
    const [worker, count] = text.split(' ') as [string, string]
    const expected = (counts.get(worker) ?? 0) + 1
    assert.equal(Number(count), expected, `An append of ${worker} is doubled, lost or out of order`)
    counts.set(worker, expected)
  }
  for await (const step of log.verify()) assert.notEqual(step.type, 'problem')
  return texts.length
}

/** Waits until each process has appended and read again. */
async function progressOf(workers: readonly Worker[]): Promise<void> {
  for (const worker of workers) worker.readReports()
  const before = workers.map(({ reports }) => reports.length)
  await until(workers, () =>
    workers.every(({ reports }, at) => {
      const news = reports.slice(before[at])
      return news.filter(isOfType('appended')).length > 8 && news.some(isOfType('read'))
    }),
  )
}

async function until(workers: readonly Worker[], isMet: () => boolean): Promise<void> {
  const endMs = performance.now() + stepMsMax
  for (; ; await sleep(20)) {
    for (const worker of workers) {
      assert.equal(worker.child.exitCode, null, 'A process has ended by itself')
      worker.readReports()
    }
    if (isMet()) return
    assert.ok(performance.now() < endMs, `The processes hang before ${String(isMet)}`)
  }
}

function isOfType<Type extends Report['type']>(type: Type) {
  return (report: Report): report is Report & { type: Type } => report.type === type
}

class Worker {
  readonly child: ChildProcess
  readonly reports: Report[] = []
  isKilled = false
  readonly #exited: Promise<unknown[]>
  readonly #file: number
  #rest = ''

  constructor(folder: string, directory: string, number: number) {
    const path = join(folder, `${number}.reports`)
    const written = openSync(path, 'a')
    this.#file = openSync(path, 'r')
    const args = [fileURLToPath(import.meta.url), '--worker', String(number), '--data', directory]
    this.child = spawn(process.execPath, args, { stdio: ['pipe', 'inherit', 'inherit', written] })
    this.#exited = once(this.child, 'exit')
    closeSync(written)
  }

  readReports(): void {
    const buffer = Buffer.allocUnsafe(64 * 1024)
    for (let size; (size = readSync(this.#file, buffer)) > 0;) {
      const lines = (this.#rest + buffer.toString('utf8', 0, size)).split('\n')
      this.#rest = lines.pop()!
      for (const line of lines) this.reports.push(JSON.parse(line) as Report)
    }
  }

  async end(): Promise<void> {
    this.child.stdin!.end()
    assert.deepEqual(await this.#exited, [0, null])
    this.readReports()
  }

  async kill(): Promise<void> {
    if (this.isKilled) return
    this.isKilled = true
    this.child.kill('SIGKILL')
    await this.#exited
    this.readReports()
    closeSync(this.#file)
  }
}
