/** Judges a workflow by its effects. A replay may be mistaken, as long as the worker stops it before the next one. */
import { Bank } from './bank.js'
import type { Findings } from './findings.js'

/** What one call of a workflow's function has seen. */
export class Call {
  readonly runId: string
  readonly mixUps: string[] = []
  hasGotCancellation = false
  /** How many requests to cancel the run its worker must know of. */
  knownRequests = 0
  /** True if it has begun an operation after the cancellation. */
  #hasGoneOn = false
  #hasThrownCancellation = false
  readonly #judge: Judge

  constructor(runId: string, judge: Judge) {
    this.#judge = judge
    this.runId = runId
  }

  async watch<Value>(operation: Promise<Value>): Promise<Value> {
    if (this.hasGotCancellation) this.#hasGoneOn = true
    if (this.#hasThrownCancellation) this.#judge.bank.noteCleanUp(this.runId)
    try {
      return await operation
    } catch (error) {
      if ((error as Error).name === 'Cancelled') this.hasGotCancellation = true
      if (this.hasGotCancellation) this.#judge.cancelledRuns.add(this.runId)
      throw error
    }
  }

  /** Other branches may still clean up after this. */
  endWithCancellation(): void {
    this.#hasThrownCancellation = true
    if (this.#hasGoneOn) this.#judge.bank.noteCleanUp(this.runId)
  }

  compare(got: unknown, item: string): void {
    if (got !== item) this.mixUps.push(`${item} got the outcome of ${String(got)}`)
  }
}

export class Judge {
  readonly findings: Findings
  readonly bank: Bank
  /** The runs whose function has got a cancellation. A retry may take them back to an earlier place. */
  readonly cancelledRuns = new Set<string>()
  readonly #winners = new Map<string, number>()
  /** For each run: 1 after a request to cancel it, and 2 if a further one came after the function had gone on. */
  readonly #requests = new Map<string, number>()
  readonly #goneOn = new Set<string>()

  constructor(findings: Findings, hasEarlierRelease = false) {
    this.findings = findings
    this.bank = new Bank(findings, hasEarlierRelease)
  }

  requestsFor(runId: string): number {
    return this.#requests.get(runId) ?? 0
  }

  async cancel(runId: string, request: () => Promise<boolean>): Promise<void> {
    const count = this.#goneOn.has(runId) ? 2 : 1
    if (await request()) this.#requests.set(runId, Math.max(count, this.requestsFor(runId)))
  }

  checkStep(call: Call, item: string, step: { mayIgnoreCancellation: boolean }): void {
    const { runId, mixUps, knownRequests, hasGotCancellation } = call
    if (mixUps.length > 0) this.findings.add('misdirected', mixUps[0]!)
    if (hasGotCancellation && this.requestsFor(runId) > 0) this.#goneOn.add(runId)
    const isDelivered = this.cancelledRuns.has(runId)
    if (step.mayIgnoreCancellation || knownRequests <= Number(isDelivered)) return
    const fault = isDelivered ? 'ignored second cancellation' : 'ignored cancellation'
    this.findings.add(fault, `the step for ${item} began after the request`)
  }

  checkWinner(race: string, winner: number): void {
    const earlier = this.#winners.get(race) ?? winner
    this.#winners.set(race, winner)
    if (earlier === winner) return
    this.findings.add('changed winner', `${race} was won by part ${earlier} and by part ${winner}`)
  }

  /** A restore takes back what only the log knew, and a new run with the same id has none of it. */
  forgetJournal(): void {
    this.cancelledRuns.clear()
    this.#winners.clear()
    this.#requests.clear()
    this.#goneOn.clear()
  }
}
