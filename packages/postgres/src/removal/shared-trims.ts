/** Lets the steps of trims that begin in the same turn of the event loop share their statements and their commits. */
import { nextTurn } from '@goethe/core/engine'
import type { LogContext } from '../context.js'
import type { Database } from '../database/database.js'
import type { TrimRequest, TrimStep } from '../operations/removals.js'
import { releaseTrimmedJobs } from './trimmed-jobs.js'

/** Each trim takes an advisory lock, and PostgreSQL has room for 64 locks for each connection by default. */
const sharedMax = 32

/** Null if there is no such topic. Undefined if the call had no room for this step, which its caller then asks for again. */
export type StepOutcome = TrimStep | null | undefined

interface Batch {
  readonly trims: TrimRequest[]
  readonly outcomes: Promise<readonly StepOutcome[]>
}

export class SharedTrims {
  readonly #context: LogContext
  readonly #database: Database
  /** The batch that has not been sent, and still has room. */
  #open: Batch | undefined

  constructor(context: LogContext) {
    this.#context = context
    this.#database = context.database
  }

  /** The most steps in one call. */
  get countMax(): number {
    return this.#database.schemaVersion >= 5 ? sharedMax : 1
  }

  async step(request: TrimRequest): Promise<StepOutcome> {
    const { trims, outcomes } = (this.#open ??= this.#newBatch())
    const index = trims.push(request) - 1
    if (trims.length >= this.countMax) this.#open = undefined
    return (await outcomes)[index]
  }

  #newBatch(): Batch {
    const trims: TrimRequest[] = []
    return { trims, outcomes: nextTurn().then(() => this.#send(trims)) }
  }

  async #send(trims: TrimRequest[]): Promise<StepOutcome[]> {
    if (this.#open?.trims === trims) this.#open = undefined
    const outcomes = await this.#trim(trims)
    const topics = trims.flatMap(({ topic }, index) => (outcomes[index]?.count ? topic : []))
    if (topics.length > 0) await releaseTrimmedJobs(this.#context, topics)
    return outcomes
  }

  async #trim(trims: TrimRequest[]): Promise<StepOutcome[]> {
    if (trims.length === 1) return [await this.#database.changeOnce('trim', trims[0]!)]
    return await this.#database.changeOnce('trim_topics', { trims })
  }
}
