/**
 * Trims that wait together share a step, as appends share a commit. That serves retention, concurrent calls of `trim`, and
 * deletions. Without it, a commit with the blocks of 50 topics would be rewritten 50 times, each with a synced write.
 *
 * A step gives each of the first waiting topics a share of its blocks, and `trim-step.ts` writes them as one atomic batch.
 * The first step of a call has a queue of its own, so a short trim waits for only one step of the long ones and of retention.
 * Those take turns in the other queue.
 *
 * An *order* is one request to remove a topic's events up to an id. It may take many steps.
 */
import { deletesPerBatch } from '../../tuning.js'
import {
  deletedTopicsMax,
  rewrittenBytesMax,
  sharesPerTrimStep,
  trimmedTimesMax,
  trimmedTopicsMax,
} from '../tuning.js'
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
  /** `stopped` means that the order's callback `mayGoOn` has refused a step. */
  readonly status: Exclude<StepOutcome['status'], 'more'>
}

interface Waiting {
  readonly order: TrimOrder
  count: number
  resolve(end: TrimEnd): void
  reject(error: unknown): void
}

interface Running {
  readonly throughId: bigint
  /** The callback of `afterTrim`. */
  onEnd: (() => void) | undefined
}

interface Queue {
  readonly isBulk: boolean
  /** In the order of their turns. */
  readonly waiting: Set<Waiting>
  /** True until its next step is planned. */
  isScheduled: boolean
}

export class TrimQueue {
  readonly #context: TrimContext
  readonly #commits = new CommitKeys()
  /** The orders that have not ended, by their topics. */
  readonly #running = new Map<string, Set<Running>>()
  readonly #first: Queue = { isBulk: false, waiting: new Set(), isScheduled: false }
  readonly #bulk: Queue = { isBulk: true, waiting: new Set(), isScheduled: false }

  constructor(context: TrimContext) {
    this.#context = context
  }

  /** Resolves after the write of the order's last step. */
  async run(order: TrimOrder): Promise<TrimEnd> {
    const { topic, throughId } = order
    const running: Running = { throughId, onEnd: undefined }
    const ofTopic = this.#running.getOrInsert(topic, new Set()).add(running)
    try {
      return await new Promise((resolve, reject) => {
        const queue = order.isOfRetention ? this.#bulk : this.#first
        this.#add(queue, { order, count: 0, resolve, reject })
      })
    } finally {
      ofTopic.delete(running)
      if (ofTopic.size === 0) this.#running.delete(topic)
      running.onEnd?.()
    }
  }

  /**
   * Calls back after the last step of the trim that reaches farthest into this topic, or at once if none is running. A
   * later callback for the same trim replaces this one.
   */
  afterTrim(topic: string, callback: () => void): void {
    let farthest: Running | undefined
    for (const one of this.#running.get(topic) ?? [])
      if (farthest === undefined || one.throughId > farthest.throughId) farthest = one
    if (farthest === undefined) callback()
    else farthest.onEnd = callback
  }

  #add(queue: Queue, waiting: Waiting): void {
    queue.waiting.add(waiting)
    this.#schedule(queue)
  }

  #schedule(queue: Queue): void {
    if (queue.isScheduled || queue.waiting.size === 0) return
    queue.isScheduled = true
    const { rewrites } = this.#context
    const step = (): Promise<void> => this.#step(queue)
    void (queue.isBulk ? rewrites.runInBulk(step) : rewrites.run(step))
  }

  /** It never rejects, because each error belongs to a caller. */
  async #step(queue: Queue): Promise<void> {
    const parts = await this.#plan(queue.waiting)
    queue.isScheduled = false
    this.#schedule(queue)
    const outcomes = await writeStep(this.#context, this.#commits, [...parts.values()])
    for (const [at, waiting] of [...parts.keys()].entries()) {
      const outcome = outcomes[at]!
      if (outcome.status === 'rejected') {
        waiting.reject(outcome.reason)
        continue
      }
      const { count, status } = outcome.value
      waiting.count += count
      if (status === 'more') this.#add(this.#bulk, waiting)
      else waiting.resolve({ count: waiting.count, status })
    }
  }

  /** Takes the orders of one step out of the queue, and reads what each of them removes. */
  async #plan(queue: Set<Waiting>): Promise<Map<Waiting, StepPart>> {
    const { states, throttle } = this.#context
    const parts = new Map<Waiting, StepPart>()
    const topics = new Set<string>()
    // What one step may still take: blocks to delete, bytes to rewrite, topics to delete, and events out of order.
    const room = {
      blocks: deletesPerBatch,
      bytes: rewrittenBytesMax,
      deletions: deletedTopicsMax,
      times: trimmedTimesMax,
    }
    const share = Math.ceil(deletesPerBatch / Math.min(queue.size, sharesPerTrimStep))
    throttle.begin()
    for (const waiting of queue) {
      const { order } = waiting
      // A plan must know the result of the one before it in its topic.
      if (topics.has(order.topic)) continue
      queue.delete(waiting)
      topics.add(order.topic)
      try {
        const state = await states.load(order.topic)
        const blocksMax = Math.min(share, room.blocks)
        const plan = await planTrim(this.#context, state, order.throughId, blocksMax)
        parts.set(waiting, { order, plan })
        room.blocks -= plan?.gone.length ?? 0
        room.times -= plan?.disordered.length ?? 0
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
