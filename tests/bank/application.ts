/** The function of the generated workflows. It reports to the judge, but nothing from there changes its path. */
import { nextTurn } from '@goethe/core/internal/support'
import type { Run, Step, StepOptions } from '@goethe/workflows'
import { Call, type Judge } from './judge.js'
import type { Payment, Task } from './tasks.js'

export interface Input {
  /** Counts the runs that have used the same id. Each pays its own items. */
  readonly round: number
  readonly task: Task
}

/** The process in which the function runs. */
export interface Host {
  readonly judge: Judge
  readonly release: number
  readonly isStrict: boolean
  /** True if the code guards its edits with `run.patched`. */
  readonly isPatched: boolean
  /** False if no release may hold a run. */
  readonly mayMisfit: boolean
  /** Its workers let a cancelled run go on, and start a cancelled child anew. */
  readonly hasEarlierRelease: boolean
  readonly declined: ReadonlySet<string>
  /** A dead process reaches nobody. */
  isDead: boolean
}

export async function passTurns(turns: number): Promise<void> {
  for (let turn = 0; turn < turns; turn++) await nextTurn()
}

/** The result lists the outcomes that went to the wrong call. */
export async function perform(host: Host, run: Run, { round, task }: Input): Promise<unknown> {
  const call = new Call(run.id, host.judge)
  const [first, ...parts] = task.kind === 'stages' ? task.parts : [task]
  try {
    await new Performance(host, run, round, call).of(first!)
  } catch (error) {
    if ((error as Error).name === 'Cancelled') call.endWithCancellation()
    throw error
  }
  if (parts.length > 0) return run.continueWith({ round, task: { ...task, parts } })
  return { item: task.item, mixUps: call.mixUps }
}

class Performance {
  readonly #host: Host
  readonly #run: Run
  readonly #round: number
  readonly #call: Call

  constructor(host: Host, run: Run, round: number, call: Call) {
    this.#host = host
    this.#run = run
    this.#round = round
    this.#call = call
  }

  async of(task: Task): Promise<unknown> {
    const [run, call, round] = [this.#run, this.#call, this.#round]
    const { name, item, isPassedByMove } = task
    const each = (part: Task): Promise<unknown> => this.of(part)
    if (task.releases?.includes(this.#release) === false) return undefined
    switch (task.kind) {
      case 'pay':
        return this.#pay(name, item, task)
      case 'note':
        return call.watch(run.append(name, 'notes', { data: [`${round}:${item}`, run.id] }))
      case 'sleep':
        return call.watch(run.sleep(name, task.delayMs))
      case 'forever':
        return call.watch(run.waitFor(name, { tags: [item] }))
      case 'wait':
      case 'instalments':
        for (const number of task.kind === 'wait' ? [1] : [1, 2]) {
          const { data } = await call.watch(run.waitFor(name, { tags: [`${round}:${item}`] }))
          call.compare(data, `${round}:${item} #${number}`)
        }
        return undefined
      case 'child': {
        const child = run.child(name, 'perform', { round, task: task.parts[0] })
        const result = (await call.watch(child)) as { item: string; mixUps: string[] }
        call.mixUps.push(...result.mixUps)
        return call.compare(result.item, task.parts[0]!.item)
      }
      case 'stages':
      case 'loop':
        return this.#inTurn(task.parts)
      case 'skipErrors':
      case 'collectErrors': {
        const errors: unknown[] = []
        for (const part of task.parts) await each(part).catch((error) => errors.push(error))
        if (task.kind === 'skipErrors' || errors.length === 0) return undefined
        throw new AggregateError(errors, 'Some items have failed')
      }
      case 'all':
        return Promise.all(task.parts.map(each))
      case 'allSettled':
        return Promise.allSettled(task.parts.map(each))
      case 'successes':
        return this.#finishSuccesses(task.parts.map((part) => ('parts' in part ? part.parts : [])))
      case 'lanes': {
        const queue = task.parts.values()
        return Promise.all([this.#inTurn(queue), this.#inTurn(queue), this.#inTurn(queue)])
      }
      case 'awaitLate': {
        const helper = each(task.parts[0]!)
        await each(task.parts[1]!)
        return helper
      }
      case 'race': {
        const racers = task.parts.map((part, index) => each(part).then(() => index))
        const winner = await Promise.race(racers)
        const decision = { race: `${round}:${item} of ${run.id}`, winner }
        return this.#pay(`${name}-won-${winner}`, `${item}-won-${winner}`, {
          turns: 1,
          decision,
          isPassedByMove,
        })
      }
      case 'booking':
      case 'cleanUp':
        try {
          return await each(task.parts[0]!)
        } catch (error) {
          const [, refund] = task.parts
          await (refund ? each(refund) : this.#pay(name, item, { turns: 3, shielded: true }))
          throw error
        }
    }
  }

  /** The release whose edits the run follows. */
  get #release(): number {
    let { release } = this.#host
    while (this.#host.isPatched && release > 0 && !this.#run.patched(`release-${release}`))
      release--
    return release
  }

  async #inTurn(tasks: Iterable<Task>): Promise<void> {
    for (const task of tasks) await this.of(task)
  }

  /** Begins all items at once, finishes those whose first task has succeeded, and then throws the first error. */
  async #finishSuccesses(items: readonly Task[][]): Promise<void> {
    const firsts = items.map(async ([first]) => first && this.of(first))
    const results = await Promise.allSettled(firsts)
    const successes = items.filter((_tasks, index) => results[index]!.status === 'fulfilled')
    await this.#inTurn(successes.flatMap((tasks) => tasks.slice(1)))
    await Promise.all(firsts)
  }

  async #pay(name: string, ownItem: string, how: How): Promise<void> {
    const { trouble, turns, shielded, releases, decision } = how
    const [host, call] = [this.#host, this.#call]
    const { judge } = host
    const item = `${this.#round}:${ownItem}`
    let requestsAtEnd = 0
    const work = async ({ key, attempt }: Step): Promise<{ receipt: string }> => {
      if (host.isDead) throw new Error('The process is dead')
      const isDeclined = host.declined.has(ownItem) || (trouble === 'busy' && attempt === 1)
      judge.findings.trace.push(`  step ${key} for ${item}${isDeclined ? ' is declined' : ''}`)
      // Under an earlier release, a cancellation waits for added steps, because they lead back to the run's place.
      const isAdded = host.hasEarlierRelease && (how.isPassedByMove ?? releases !== undefined)
      judge.checkStep(call, item, { mayIgnoreCancellation: shielded ?? isAdded })
      if ((host.isStrict || !host.hasEarlierRelease) && call.hasGotCancellation && !shielded)
        judge.findings.add('ignored cancellation', `a cancelled run began the step for ${item}`)
      if (decision) judge.checkWinner(decision.race, decision.winner)
      const receipt = isDeclined ? undefined : judge.bank.pay(key, item, call.runId)
      if (receipt && how.refunds) judge.bank.refund(`${this.#round}:${how.refunds}`)
      if (trouble === 'hangs' && attempt === 1) await new Promise(() => undefined)
      await passTurns(trouble === 'hangs' ? 0 : turns)
      if (receipt === undefined) throw new Error(`${item} was declined`)
      if (trouble === 'lost' && attempt === 1) throw new Error('The answer was lost')
      requestsAtEnd = judge.requestsFor(call.runId)
      return { receipt }
    }
    const options: StepOptions = {
      shielded,
      maxAttempts: trouble === 'declined' ? 1 : 2,
      ...(trouble === 'hangs' && { timeoutMs: 1 }),
    }
    const result = await call.watch(this.#run.step(name, work, options))
    call.compare(how.readsResult ? result.receipt : result?.receipt, item)
    // The worker has learnt of these requests at the latest when it stored this step.
    call.knownRequests = Math.max(call.knownRequests, requestsAtEnd)
  }
}

interface How extends Omit<Payment, 'kind'>, Pick<Task, 'releases' | 'isPassedByMove'> {
  /** The race whose winner this payment acts on. */
  decision?: { race: string; winner: number }
}
