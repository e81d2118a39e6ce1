/** The operations of one execution that are doing something now. */
import { systemClock } from '@goethe/core'
import { nextTurn } from '@goethe/core/internal/support'
import type { Change } from '../journal/changes.js'
import { pollMs } from '../tuning.js'
import type { Operation, Scope } from './operation.js'
import type { Begun } from './replay/path.js'

export interface Finished {
  readonly name: string
  readonly change: Change | undefined
}

export class RunningOperations {
  readonly #controllers = new Map<string, AbortController>()
  #finished: Finished[] = []
  /** The number of waits that are looking in the log whether they are over. */
  #checkingWaits = 0
  #failure: { readonly error: unknown } | undefined
  #wake: (() => void) | undefined

  /** An operation counts until `next` has returned it. */
  get size(): number {
    return this.#controllers.size
  }

  has(name: string): boolean {
    return this.#controllers.has(name)
  }

  launch({ name, operation }: Begun<Operation>, shared: Omit<Scope, 'name' | 'signal'>): void {
    const controller = new AbortController()
    this.#controllers.set(name, controller)
    if (operation.isWait) this.#checkingWaits++
    const advance = async (): Promise<void> => {
      const change = await operation.advance({ name, signal: controller.signal, ...shared })
      if (operation.isWait) this.#checkingWaits--
      this.#finished.push({ name, change })
      this.#wake?.()
    }
    advance().catch((error: unknown) => this.fail(error))
  }

  /**
   * Returns the operations that have finished, or none after `pollMs`. Those that finish together share a write.
   * Waits finish together, in the order of their causes. So the log decides a race, however late the worker looks.
   */
  async next(): Promise<Finished[]> {
    if (this.#finished.length === 0 && this.#failure === undefined) {
      let cancelTimer: (() => void) | undefined
      await new Promise<void>((resolve) => {
        this.#wake = resolve
        cancelTimer = systemClock().setTimer(resolve, pollMs)
      })
      cancelTimer?.()
    }
    while (this.#checkingWaits > 0 && this.#failure === undefined) {
      await new Promise<void>((resolve) => (this.#wake = resolve))
    }
    if (this.size > this.#finished.length) await nextTurn()
    if (this.#failure !== undefined) throw this.#failure.error
    const finished = this.#finished.splice(0).sort(byCause)
    for (const { name } of finished) this.#controllers.delete(name)
    return finished
  }

  /** Makes `next` return these once more, in order with those that finish until then. */
  putBack(finished: readonly Finished[]): void {
    for (const { name } of finished) this.#controllers.set(name, new AbortController())
    this.#finished.unshift(...finished)
  }

  abort(reason: unknown, isSpared?: (name: string) => boolean): void {
    for (const [name, controller] of this.#controllers)
      if (!isSpared?.(name)) controller.abort(reason)
  }

  /** Makes `next` reject. */
  fail(error: unknown): void {
    this.#failure ??= { error }
    this.#wake?.()
  }
}

/** Sorts waits by the id of the event or timer that has ended them. A step has finished only now, so it comes last. */
function byCause(one: Finished, other: Finished): number {
  const [first, second] = [one.change?.causeId ?? Infinity, other.change?.causeId ?? Infinity]
  return Number(first > second) - Number(first < second)
}
