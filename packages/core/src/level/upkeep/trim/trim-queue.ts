/**
 * Trims that wait together share a step, as appends share a commit. That serves retention, concurrent calls of `trim`, and
 * deletions. Without it, a commit with the blocks of 50 topics would be rewritten 50 times, each with a synced write.
 *
 * A step gives each of the first waiting topics a share of its blocks, and `trim-step.ts` writes them as one atomic batch.
 * A topic with more to remove goes to the end of the queue, so a long trim does not delay a short one.
 */
import {
  deletesPerBatch,
  deletedTopicsMax,
  rewrittenBytesMax,
  sharesPerTrimStep,
  trimmedTopicsMax,
} from '../../tuning.js'
import type { TrimContext } from '../trim-context.js'
import { CommitKeys } from './commit-keys.js'
import { planTrim } from './trim-plan.js'
import { type StepOutcome, type StepPart, type TrimOrder, writeStep } from './trim-step.js'

/** The parts of the log that the removal of events uses. */
export interface RemovalContext extends TrimContext {
  trims: TrimQueue
}

export interface TrimEnd {
  /** The number of removed events. */
  readonly count: number
  /** `stopped` means that `mayGoOn` has refused a step. */
  readonly status: Exclude<StepOutcome['status'], 'more'>
}

interface Waiting {
  readonly order: TrimOrder
  count: number
  resolve(end: TrimEnd): void
  reject(error: unknown): void
}

export class TrimQueue {
  readonly #context: TrimContext
  readonly #commits = new CommitKeys()
  /** In the order of their turns. */
  readonly #waiting = new Set<Waiting>()
  #isRunning = false

  constructor(context: TrimContext) {
    this.#context = context
  }

  /** Resolves after the write of the order's last step. */
  run(order: TrimOrder): Promise<TrimEnd> {
    return new Promise((resolve, reject) => {
      this.#waiting.add({ order, count: 0, resolve, reject })
      if (!this.#isRunning) void this.#runSteps()
    })
  }

  async #runSteps(): Promise<void> {
    this.#isRunning = true
    while (this.#waiting.size > 0) await this.#context.rewrites.run(() => this.#step())
    this.#isRunning = false
  }

  /** It never rejects, because each error belongs to a caller. */
  async #step(): Promise<void> {
    const parts = await this.#plan()
    const outcomes = await writeStep(this.#context, this.#commits, [...parts.values()])
    for (const [at, waiting] of [...parts.keys()].entries()) {
      const outcome = outcomes[at]!
      if (outcome.status === 'rejected') {
        waiting.reject(outcome.reason)
        continue
      }
      const { count, status } = outcome.value
      waiting.count += count
      if (status === 'more') this.#waiting.add(waiting)
      else waiting.resolve({ count: waiting.count, status })
    }
  }

  /** Takes the orders of one step out of the queue, and reads what each of them removes. */
  async #plan(): Promise<Map<Waiting, StepPart>> {
    const { states, throttle } = this.#context
    const parts = new Map<Waiting, StepPart>()
    const topics = new Set<string>()
    const room = { blocks: deletesPerBatch, bytes: rewrittenBytesMax, deletions: deletedTopicsMax }
    const share = Math.ceil(deletesPerBatch / Math.min(this.#waiting.size, sharesPerTrimStep))
    throttle.begin()
    for (const waiting of this.#waiting) {
      const { order } = waiting
      // A plan must know the result of the one before it in its topic.
      if (topics.has(order.topic)) continue
      this.#waiting.delete(waiting)
      topics.add(order.topic)
      try {
        const state = await states.load(order.topic)
        const blocksMax = Math.min(share, room.blocks)
        const plan = await planTrim(this.#context, state, order.throughId, blocksMax)
        parts.set(waiting, { order, plan })
        room.blocks -= plan?.gone.length ?? 0
        room.bytes -= plan?.rewrittenBytes ?? 0
        if (order.deletion !== undefined && plan?.isLast !== false) room.deletions--
      } catch (error) {
        waiting.reject(error)
      }
      if (topics.size >= trimmedTopicsMax || Object.values(room).some((left) => left <= 0)) break
    }
    return parts
  }
}
