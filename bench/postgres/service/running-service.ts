import { type ChildProcess, fork } from 'node:child_process'
import { setTimeout as delay } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { mustEqual } from '../../src/measure'
import { sum } from '../../src/statistics'
import { answerOf } from '../answer-of'
import { numbers } from '../laps'
import type { Report, Request } from './service-process'
import { type ServiceKind, queues } from './services'

const processPath = fileURLToPath(new URL('service-process.js', import.meta.url))
const processes = 3
const lastJobTimeoutMs = 30_000

/** It has no common divisor with the number of queues, so each queue gets its turn. */
const queueStride = 7

/** At each interval, one process sends so many jobs at once, each to another queue. */
export interface Load {
  jobs: number
  everyMs: number
}

/** Controls the processes of a service. */
export class RunningService {
  readonly #children: ChildProcess[] = []
  #sent = 0
  #bursts = 0

  async start({ name }: ServiceKind, url: string, earlier: string | undefined): Promise<void> {
    while (this.#children.length < processes) {
      const child = fork(processPath, [name, url, ...(earlier ? [earlier] : [])], { execArgv: [] })
      this.#children.push(child)
      await answerOf(child)
    }
  }

  /** Lets the processes send jobs in turn, at even intervals. It also waits for the end of the last interval. */
  async runFor(durationMs: number, load: Load | undefined): Promise<void> {
    const start = performance.now()
    const until = (elapsedMs: number) => delay(Math.max(0, start + elapsedMs - performance.now()))
    if (load === undefined) return until(durationMs)
    let atMs = 0
    for (; atMs < durationMs; atMs += load.everyMs) {
      await until(atMs)
      const sendTo = numbers(load.jobs, this.#sent).map(
        (job) => queues[(job * queueStride) % queues.length]!,
      )
      this.#sent += load.jobs
      tell(this.#children[this.#bursts++ % processes]!, { sendTo })
    }
    await until(atMs)
  }

  /** Resolves with the totals of all processes. */
  async report(): Promise<Report> {
    const reports = await Promise.all(
      this.#children.map(async (child) => {
        tell(child, 'report')
        return answerOf<Report>(child)
      }),
    )
    return {
      jobs: sum(reports.map(({ jobs }) => jobs)),
      cpuMs: sum(reports.map(({ cpuMs }) => cpuMs)),
      waitsMs: reports.flatMap(({ waitsMs }) => waitsMs),
    }
  }

  /** First sends a job to each queue, because a service whose workers have stopped would seem cheap. */
  async mustHandleAllJobs(): Promise<void> {
    await this.runFor(1000, { jobs: 1, everyMs: 1000 / queues.length })
    const deadline = performance.now() + lastJobTimeoutMs
    while ((await this.report()).jobs < this.#sent && performance.now() < deadline) await delay(100)
    mustEqual('Jobs that started', (await this.report()).jobs, this.#sent)
  }

  kill(): void {
    for (const child of this.#children) child.kill('SIGKILL')
  }
}

function tell(child: ChildProcess, request: Request): void {
  if (!child.connected) throw new Error('A process of the service has failed')
  child.send(request)
}
