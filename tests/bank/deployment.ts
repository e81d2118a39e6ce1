/** One life of the application's processes, on one log. */
import { allIdle } from '@goethe/core/testing'
import type { Definitions, Run, Worker, Workflows, workflows } from '@goethe/workflows'
import { type Host, type Input, perform } from './application.js'
import type { Copy, Machine } from './machines.js'

export interface Library {
  readonly define: typeof workflows
  readonly isPresent: boolean
}

export function hasEarlierRelease(libraries: readonly Library[]): boolean {
  return libraries.some(({ isPresent }) => !isPresent)
}

function performing(host: Host): Definitions {
  return { perform: (run: Run, input: Input) => perform(host, run, input) }
}

export class Deployment {
  readonly machine: Machine
  /** One for each library. The first starts the runs. */
  readonly flows: Workflows[]
  readonly #host: Host
  readonly #workers: Worker[] = []

  constructor(
    machine: Machine,
    libraries: readonly Library[],
    host: Omit<Host, 'isDead' | 'hasEarlierRelease'>,
    definitionsOf: (host: Host) => Definitions = performing,
  ) {
    this.machine = machine
    this.#host = { isDead: false, hasEarlierRelease: hasEarlierRelease(libraries), ...host }
    const onError = (error: unknown): void => {
      if (this.#host.isDead || String(error).includes('leaves such runs to other workers')) return
      // Release 0.14 says "held".
      if (!/ is (suspended|held)\./.test(String(error)))
        host.judge.findings.add('error', String((error as Error).stack))
      else if (!host.mayMisfit) host.judge.findings.add('needless stop', String(error))
    }
    this.flows = libraries.map(({ define }) =>
      define(machine.log, definitionsOf(this.#host), {
        watch: ['signals'],
        onError,
        strict: host.isStrict,
      }),
    )
  }

  async work(): Promise<void> {
    for (const flows of this.flows)
      this.#workers.push(await flows.work({ ackTimeoutMs: 3_600_000 }))
  }

  idle(): Promise<void> {
    return allIdle(this.machine.log, this.#workers, { timeoutMs: 60_000 })
  }

  /** Closes the workers in an orderly way, except for the first `kept` ones. */
  async closeWorkers(kept = 0): Promise<void> {
    await Promise.all(this.#workers.splice(kept).map((worker) => worker.close()))
  }

  async traceJournal(): Promise<void> {
    const hidden = ['stack', 'input', 'durationMs']
    for (const event of await this.machine.log.read('workflows').toArray()) {
      if (event.payload.length === 0) continue
      const data = JSON.stringify(event.json(), (key, value: unknown) =>
        hidden.includes(key) ? undefined : value,
      )
      this.#host.judge.findings.trace.push(`${event.tags[0]} ${event.type} ${data}`)
    }
  }

  /** Kills the processes, and opens the log as it is in the copy. */
  async restart(copy: Copy = this.machine.copy()): Promise<Machine> {
    const time = this.machine.clock.now() + 1_000_000n
    await Promise.all([copy.taken, this.kill()])
    return copy.boot(time)
  }

  kill(): Promise<void> {
    this.#host.isDead = true
    return this.machine.log.close()
  }
}
