/** One seed: a saga with undos, under releases, crashes, sweeps that keep nothing, and an operator who retries blindly. */
import type { RunStatus, Workflows } from '@goethe/workflows'
import type { Random } from '../../packages/core/tests-support/random.js'
import { passTurns } from './application.js'
import { Deployment, type Library } from './deployment.js'
import type { Findings } from './findings.js'
import { Judge } from './judge.js'
import type { Machine } from './machines.js'
import { tryRetry } from './operator.js'
import { type Accounts, undoWorkflows } from './undo-application.js'
import { type Saga, generateUndoSaga, partsIn } from './undo-sagas.js'

type Action = 'time' | 'retry' | 'cancel' | 'release' | 'sweep' | 'crash'

const id = 'run'

export class UndoScenario {
  readonly #random: Random
  readonly #libraries: readonly Library[]
  readonly #findings: Findings
  readonly #hasReleases: boolean
  readonly #isStrict: boolean
  readonly #saga: Saga
  readonly #declined = new Set<string>()
  readonly #accounts: Accounts = { charges: new Map(), refunds: new Map() }
  #deployment!: Deployment
  #release = 0
  /** More would rightly stop a run that gets no further between them. */
  #crashesLeft = 3

  constructor(random: Random, libraries: readonly Library[], findings: Findings) {
    this.#random = random
    this.#libraries = libraries
    this.#findings = findings
    this.#hasReleases = random.chance(0.5)
    this.#isStrict = random.chance(0.6)
    this.#saga = generateUndoSaga(random, this.#hasReleases)
    for (const part of partsIn(this.#saga))
      if (part.kind === 'charge' && part.refundTrouble === 'declined') this.#declined.add(part.name)
    findings.trace.push(JSON.stringify({ isStrict: this.#isStrict, ...this.#saga }))
  }

  /** Returns how the run has ended. */
  async play(machine: Machine): Promise<string> {
    const random = this.#random
    const actions: Action[] = ['time', 'time', 'time', 'retry', 'release', 'sweep', 'crash']
    if (random.chance(0.4)) actions.push('cancel')
    await this.#deploy(machine)
    try {
      await random.pick(this.#deployment.flows).start('saga', id, this.#saga.name)
      for (let left = random.int(4, 16); left > 0; left--) {
        await (random.chance(0.4) ? this.#deployment.idle() : passTurns(random.int(0, 25)))
        await this.#act(random.pick(actions))
      }
      return await this.#judge(await this.#finish())
    } finally {
      if (this.#findings.faults.size > 0) await this.#deployment.traceJournal()
      await this.#deployment.kill()
    }
  }

  get #flows(): Workflows {
    return this.#deployment.flows[0]!
  }

  async #deploy(machine: Machine): Promise<void> {
    const host = {
      judge: new Judge(this.#findings),
      release: this.#release,
      isStrict: this.#isStrict,
      isPatched: false,
      mayMisfit: this.#hasReleases,
      declined: this.#declined,
    }
    this.#deployment = new Deployment(machine, this.#libraries, host, (own) =>
      undoWorkflows(own, this.#saga, this.#accounts),
    )
    await this.#deployment.work()
  }

  async #act(action: Action): Promise<unknown> {
    const { machine } = this.#deployment
    const flows = this.#random.pick(this.#deployment.flows)
    this.#findings.trace.push(flows === this.#flows ? action : `${action} (earlier release)`)
    switch (action) {
      case 'time':
        return machine.clock.advance(this.#random.pick([1000, 5000, 20_000]))
      case 'retry':
        return tryRetry(flows, id)
      case 'cancel':
        return flows.cancel(id)
      case 'release':
        await this.#deployment.closeWorkers()
        this.#release = (this.#release + 1) % 3
        return this.#deploy(machine)
      case 'sweep': {
        machine.clock.advance(10)
        // The judge needs the end of the main run. One that owes an undo must stay by itself.
        const { endedAt, isOwing } = await this.#flows.describe(id)
        return endedAt && !isOwing ? undefined : flows.sweep({ keepMs: 1 })
      }
      case 'crash':
        return this.#crashesLeft-- > 0 && this.#deploy(await this.#deployment.restart())
    }
  }

  /** Mends the bank, and retries the run. If a release keeps a run from going on, the operator cancels that. */
  async #finish(): Promise<RunStatus> {
    this.#findings.trace.push('mend all')
    await this.#deployment.closeWorkers(1)
    this.#declined.clear()
    for (let [turn, retries] = [0, 0]; turn < 200; turn++) {
      await this.#deployment.idle()
      const { runs } = await this.#flows.list({ limit: 1000 })
      if (runs.some(({ endedAt }) => endedAt === undefined)) {
        const isHeld = runs.some(({ heldBecause }) => heldBecause !== undefined)
        this.#deployment.machine.clock.advance(isHeld ? 600_000 : 20_000)
        continue
      }
      if (retries >= 2) for (const run of runs) if (run.isOwing) await this.#flows.cancel(run.id)
      if (retries++ === 6) return runs.find((run) => run.id === id)!
      await tryRetry(this.#flows, id)
    }
    this.#findings.add('stuck', 'some run does not end')
    return this.#flows.describe(id)
  }

  async #judge({ state, result, error, isOwing, isUndone }: RunStatus): Promise<string> {
    const findings = this.#findings
    const { charges, refunds } = this.#accounts
    for (const event of await this.#deployment.machine.log.read('seats').toArray()) {
      const [side, name] = [event.type === 'Released' ? refunds : charges, event.data as string]
      side.set(name, (side.get(name) ?? new Set<string>()).add(String(event.id)))
    }
    const isStopped = error?.name === 'Stopped'
    if (isStopped && !this.#hasReleases) findings.add('needless stop', error.message)
    for (const { name, releases } of partsIn(this.#saga)) {
      const [charged, refunded] = [charges.get(name)?.size ?? 0, refunds.get(name)?.size ?? 0]
      const facts = `${name} has ${charged} charges and ${refunded} refunds in a ${state} run`
      // A function that returns keeps the finished work that a release has removed from it.
      const mayStay = isOwing || (releases && this.#mayHaveReturned(name, state))
      if (charged > 1 || refunded > charged) findings.add('doubled', facts)
      else if ((result as string[] | undefined)?.includes(name)) {
        if (charged === refunded) findings.add('unpaid', facts)
      } else if (charged > refunded && !mayStay) findings.add('unrefunded', facts)
    }
    return isStopped ? 'stopped' : isUndone ? 'undone' : state
  }

  #mayHaveReturned(name: string, state: string): boolean {
    const children = partsIn(this.#saga).filter(({ kind }) => kind === 'child')
    return state === 'completed' || children.flatMap(partsIn).some((part) => part.name === name)
  }
}
