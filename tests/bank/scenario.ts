/** One seed: a generated workflow, and what operators, releases and crashes do to it at random moments. */
import type { RunStatus, Workflows } from '@goethe/workflows'
import type { Random } from '../../packages/core/tests-support/random.js'
import { passTurns } from './application.js'
import { Deployment, type Library, hasEarlierRelease } from './deployment.js'
import type { Findings } from './findings.js'
import { Judge } from './judge.js'
import type { Copy, Machine } from './machines.js'
import { reasonOf, tryRetry } from './operator.js'
import { generateSaga } from './sagas.js'
import { type Style, type Task, generate, linesOf, neededItems, tasksIn } from './tasks.js'

type Action =
  | 'time'
  | 'signal'
  | 'mend'
  | 'retry'
  | 'cancel'
  | 'release'
  | 'fix'
  | 'sweep'
  | 'crash'
  | 'backup'
  | 'restore'

const id = 'run'

export class Scenario {
  readonly #random: Random
  /** Each has a worker, and any of them cancels, retries and sweeps. The first starts the runs. */
  readonly #libraries: readonly Library[]
  readonly #findings: Findings
  readonly #judge: Judge
  readonly #style: Style
  readonly #task: Task
  readonly #isSaga: boolean
  readonly #isStrict: boolean
  readonly #isPatched: boolean
  /** Where each name means one call and nothing is refunded, `force` must be right. */
  readonly #mayForce: boolean
  readonly #declined: Set<string>
  readonly #awaited: string[]
  #deployment!: Deployment
  #backup!: Copy
  #release = 0
  #currentRound = 0
  /** More would rightly stop a run that gets no further between them. */
  #crashesLeft = 2

  constructor(random: Random, libraries: readonly Library[], findings: Findings, isSaga: boolean) {
    this.#random = random
    this.#libraries = libraries
    this.#findings = findings
    const isMixed = hasEarlierRelease(libraries)
    this.#judge = new Judge(findings, isMixed)
    this.#isSaga = isSaga
    this.#style = {
      repeatsNames: isSaga
        ? 'nowhere'
        : random.pick(['nowhere', 'nowhere', 'inLoops', 'inLoops', 'everywhere']),
      hasReleases: random.chance(0.4),
      keepsItems: !isMixed && random.chance(0.4),
    }
    const task = isSaga ? undefined : generate(random, this.#style)
    this.#isStrict = random.chance(0.6) && this.#style.repeatsNames === 'nowhere'
    this.#task = task ?? generateSaga(random, this.#style.hasReleases, this.#isStrict || !isMixed)
    this.#isPatched = !isMixed && random.chance(0.4)
    this.#mayForce =
      !isMixed && !isSaga && this.#style.repeatsNames === 'nowhere' && !this.#style.keepsItems
    const items = (fits: (task: Task) => boolean): string[] =>
      tasksIn(this.#task).flatMap((task) => (fits(task) ? task.item : []))
    this.#declined = new Set(items((task) => task.kind === 'pay' && task.trouble === 'declined'))
    this.#awaited = items(({ kind }) => kind === 'wait' || kind === 'instalments')
    findings.trace.push(
      JSON.stringify({ isStrict: this.#isStrict, isPatched: this.#isPatched, ...this.#style }),
      ...linesOf(this.#task),
    )
  }

  /** Returns how the last run has ended. */
  async play(machine: Machine): Promise<string> {
    await this.#deploy(machine)
    try {
      const end = await this.#round(1)
      const reusesId = !this.#isSaga && this.#random.chance(0.1)
      if (!reusesId || this.#findings.faults.size > 0) return end
      // `reuse` does not replace a stopped run.
      const { error } = await this.#flows.describe(id)
      return error?.name === 'Stopped' ? end : await this.#round(2)
    } finally {
      if (this.#findings.faults.size > 0) await this.#deployment.traceJournal()
      await this.#deployment.kill()
    }
  }

  get #flows(): Workflows {
    return this.#deployment.flows[0]!
  }

  get #mayMisfit(): boolean {
    return this.#style.hasReleases && !this.#isPatched
  }

  async #round(round: number): Promise<string> {
    const random = this.#random
    this.#currentRound = round
    this.#judge.forgetJournal()
    const options = {
      ...(round > 1 && { reuse: 'ended' as const }),
      ...(random.chance(0.1) && { delayMs: 1000 }),
    }
    await this.#flows.start('perform', id, { round, task: this.#task }, options)
    this.#backup = this.#deployment.machine.copy()
    const actions = this.#chooseActions()
    const count = random.int(4, 16)
    const cancelAt = this.#isSaga ? random.int(0, 3) : undefined
    for (let at = 0; at < count; at++) {
      if (random.chance(0.25)) await this.#deployment.idle()
      else await passTurns(random.int(0, 25))
      await this.#act(at === cancelAt ? 'cancel' : random.pick(actions))
    }
    const status = await this.#finish()
    await this.#checkNotes()
    if (this.#isSaga) await this.#checkRefunds(round)
    return this.#checkEnd(round, status)
  }

  /** A seed with few kinds of actions gets further with each of them. */
  #chooseActions(): Action[] {
    const { hasReleases, repeatsNames, keepsItems } = this.#style
    const actions: Action[] = ['time', 'signal', 'mend', 'retry']
    if (hasReleases) actions.push('release', 'fix')
    // A second cancellation would end the wait for a child, and a restore would forget charges.
    if (this.#isSaga) return [...actions, this.#random.pick(['sweep', 'crash', 'time'] as const)]
    if (this.#random.chance(0.3)) actions.push('cancel', 'cancel')
    if (this.#random.chance(0.3)) actions.push('sweep')
    if (this.#random.chance(0.2)) actions.push('crash')
    // After a restore, nothing can know which item had a counted name.
    if (repeatsNames === 'nowhere' && !keepsItems && this.#random.chance(0.3))
      actions.push('backup', 'restore')
    return actions
  }

  async #act(action: Action): Promise<unknown> {
    const random = this.#random
    const { machine } = this.#deployment
    const flows = random.pick(this.#deployment.flows)
    const { isPresent } = this.#libraries[this.#deployment.flows.indexOf(flows)]!
    this.#findings.trace.push(isPresent ? action : `${action} (earlier release)`)
    switch (action) {
      case 'time':
        return machine.clock.advance(random.pick([1000, 5000, 20_000]))
      case 'signal':
        return this.#signal(this.#awaited.filter(() => random.chance(0.4)))
      case 'mend':
        return this.#declined.delete(random.pick([...this.#declined]))
      case 'retry':
        return this.#retry(flows, id)
      case 'cancel':
        return this.#judge.cancel(id, () => flows.cancel(id))
      case 'release':
        await this.#deployment.closeWorkers()
        this.#release = this.#isPatched ? Math.min(this.#release + 1, 2) : (this.#release + 1) % 3
        return this.#deploy(machine)
      case 'fix':
        for (const part of ['release', 'mend', 'retry'] as const) await this.#act(part)
        return undefined
      case 'sweep':
        return this.#sweep(flows)
      case 'backup':
        return (this.#backup = machine.copy())
      case 'crash':
      case 'restore':
        if (this.#crashesLeft-- <= 0) return undefined
        if (action === 'restore') this.#judge.forgetJournal()
        return this.#deploy(
          await this.#deployment.restart(action === 'crash' ? undefined : this.#backup),
        )
    }
  }

  async #deploy(machine: Machine): Promise<void> {
    const host = {
      judge: this.#judge,
      release: this.#release,
      isStrict: this.#isStrict,
      isPatched: this.#isPatched,
      mayMisfit: this.#mayMisfit,
      declined: this.#declined,
    }
    this.#deployment = new Deployment(machine, this.#libraries, host)
    await this.#deployment.work()
  }

  async #retry(flows: Workflows, runId: string): Promise<void> {
    if (!this.#mayForce) return void (await tryRetry(flows, runId))
    const reason = reasonOf(await flows.describe(runId))
    const isForced = reason === 'doubtfulChild' || (reason === 'misfit' && this.#random.chance(0.5))
    if (isForced || !(await tryRetry(flows, runId))) {
      this.#findings.trace.push('force')
      await tryRetry(flows, runId, true)
    }
  }

  /** Each item gets two events in the end, one for each call. */
  async #signal(items: readonly string[]): Promise<void> {
    if (items.length === 0) return
    const { log } = this.#deployment.machine
    const sent = (await log.read('signals').toArray()).map(({ data }) => data)
    const events = items.flatMap((ownItem) => {
      const item = `${this.#currentRound}:${ownItem}`
      const data = [`${item} #1`, `${item} #2`].find((text) => !sent.includes(text))
      return data === undefined ? [] : { tags: [item], data }
    })
    if (events.length > 0) await log.append('signals', events)
  }

  /** The sweep copies what it can, but keeps the main run for a retry. */
  async #sweep(flows: Workflows): Promise<void> {
    const { clock } = this.#deployment.machine
    clock.advance(10)
    const nowMs = Number(clock.now() / 1_000_000n)
    const { runs } = await this.#flows.list({ limit: 1000 })
    const ages = runs.map(({ endedAt }) => nowMs - (endedAt?.getTime() ?? nowMs))
    await flows.sweep({ keepMs: Math.max(0, ...ages) + 1 })
  }

  /** Removes every obstacle, goes through the releases for a held run, and retries the run as long as that can help. */
  async #finish(): Promise<RunStatus> {
    this.#findings.trace.push('mend and signal all')
    await this.#deployment.closeWorkers(1)
    this.#declined.clear()
    await this.#signal(this.#awaited)
    await this.#signal(this.#awaited)
    for (let [turn, retries] = [0, 0]; ; turn++) {
      await this.#deployment.idle()
      const { runs } = await this.#flows.list({ limit: 1000 })
      const status = runs.find((run) => run.id === id)!
      const open = runs.find(({ endedAt }) => endedAt === undefined)
      const isHeld = runs.some(({ heldBecause }) => heldBecause !== undefined)
      if (isHeld && turn % 2 === 0) {
        await this.#act('release')
        await this.#deployment.closeWorkers(1)
      } else if (status.state === 'failed' && retries++ < 4) await this.#retry(this.#flows, id)
      else if (open === undefined) return status
      // A saga waits until it is cancelled, and has refused that if it was stopped at the time.
      else if (this.#isSaga && !status.endedAt && this.#judge.requestsFor(id) === 0)
        await this.#act('cancel')
      else if (turn < 100) this.#deployment.machine.clock.advance(isHeld ? 120_000 : 20_000)
      else {
        this.#findings.add('stuck', `${open.id} is still ${open.state}`)
        return status
      }
    }
  }

  async #checkNotes(): Promise<void> {
    const writers = new Map<string, string>()
    for (const { data } of await this.#deployment.machine.log.read('notes').toArray()) {
      const [item, runId] = data as [string, string]
      const earlier = writers.get(item)
      if (earlier !== undefined && !this.#judge.bank.mayRepeat(earlier, runId)) {
        const fault = earlier === runId ? 'doubled' : 'doubled by a new child'
        this.#findings.add(fault, `${item} was appended by ${earlier} and by ${runId}`)
      }
      writers.set(item, runId)
    }
  }

  /** Only a run that has stopped may still owe money, or a child that has failed with the error of its refund. */
  async #checkRefunds(round: number): Promise<void> {
    const { runs } = await this.#flows.list({ state: 'failed', limit: 1000 })
    const excused = runs.filter(
      ({ error, parent }) =>
        error?.name === 'Stopped' || (parent && error?.message.includes('declined')),
    )
    for (const task of tasksIn(this.#task)) {
      if (task.kind !== 'pay' || task.refunds === undefined) continue
      const debtor = this.#judge.bank.debtorOf(`${round}:${task.refunds}`)
      if (debtor !== undefined && !excused.some((run) => `${debtor}/`.startsWith(`${run.id}/`)))
        this.#findings.add(
          'unrefunded',
          `${debtor} has charged ${task.refunds}, and no run says so`,
        )
    }
  }

  async #checkEnd(round: number, status: RunStatus): Promise<string> {
    const findings = this.#findings
    const { state, error, result } = status
    const isRequested = this.#judge.requestsFor(id) > 0
    if (state === 'completed') {
      const [mixUp] = (result as { mixUps: string[] }).mixUps
      if (mixUp !== undefined) findings.add('misdirected', mixUp)
      const { bank } = this.#judge
      const unpaid = neededItems(this.#task).find((item) => !bank.hasPaid(`${round}:${item}`))
      if (unpaid !== undefined) findings.add('unpaid', `the run has completed without ${unpaid}`)
      if (isRequested && !/cancel/i.test(JSON.stringify(status)))
        findings.add('unreported cancellation', 'the run looks like an ordinary success')
    }
    if (state !== 'failed') return state
    const { runs } = await this.#flows.list({ state: 'failed', limit: 1000 })
    const stop = runs.find((run) => run.error?.name === 'Stopped')?.error
    if (stop === undefined) {
      const match = { types: ['CancelRequested', 'QuietCancelRequested'], tags: [`run:${id}`] }
      const requests = await this.#deployment.machine.log.read('workflows', { match }).toArray()
      if (requests.length > 0) return state
      if (!this.#mayForce && !(await tryRetry(this.#flows, id))) return 'refused'
      findings.add('stuck', `retries still fail: ${error!.message}`)
      return state
    }
    // Some functions go on after their cancellation or their error.
    const isExpected =
      stop['reason'] === 'workAfterCancel' ||
      (this.#mayForce
        ? stop.message.includes('would now win')
        : ['doubtfulChild', 'laterWork'].includes(stop['reason']))
    if (this.#style.repeatsNames === 'nowhere' && !this.#mayMisfit && !isExpected)
      findings.add('needless stop', stop.message)
    return 'stopped'
  }
}
