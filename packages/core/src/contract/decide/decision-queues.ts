/**
 * A first-in, first-out lock for each query, so that the decisions of one process run one at a time. That only saves
 * attempts: the condition of the append keeps them right, with or without the lock.
 */
import { type AbortSignalLike, onAbort } from '../api/abort-signal.js'
import { ArgumentError, abortedError } from '../errors.js'

interface Waiter {
  resolve(): void
  reject(error: Error): void
}

interface Queue {
  /** True while the callback of the decision that holds the lock is on the stack. */
  isCalling: boolean
  waiters: Set<Waiter> | undefined
  /** A new iterator for each release would pass over all deleted entries again. */
  order: Iterator<Waiter, undefined> | undefined
}

// A property of the log reaches through the proxies of `withSchemas` and `withTracing`, and is the same for
// two copies of this package.
const queuesOfLog = Symbol.for('@goethe/core/decision-turns')

/** The queues of one log. A queue exists only while a decision holds its lock. */
export class DecisionQueues {
  readonly #queues = new Map<string, Queue>()

  static of(log: object): DecisionQueues {
    const known = (log as { [queuesOfLog]?: DecisionQueues })[queuesOfLog]
    if (known !== undefined) return known
    const queues = new DecisionQueues()
    Reflect.defineProperty(log, queuesOfLog, { value: queues })
    return queues
  }

  /** The number of queues. */
  get size(): number {
    return this.#queues.size
  }

  /** Takes the lock. Returns undefined if it was free. The caller holds it unless this throws or rejects. */
  take(key: string, signal: AbortSignalLike | undefined): Promise<void> | undefined {
    if (signal?.aborted) throw abortedError(signal)
    const queue = this.#queues.get(key)
    if (queue === undefined) {
      this.#queues.set(key, { isCalling: false, waiters: undefined, order: undefined })
      return undefined
    }
    if (queue.isCalling) {
      throw new ArgumentError(
        'The callback of decide() must not call decide() on the same query, because it would wait for ' +
          'itself; return all events from one callback',
      )
    }
    return waitIn((queue.waiters ??= new Set()), signal)
  }

  /** Calls the callback of the decision that holds the lock. */
  call<State, Result>(key: string, callback: (state: State) => Result, state: State): Result {
    const queue = this.#queues.get(key)!
    queue.isCalling = true
    try {
      return callback(state)
    } finally {
      queue.isCalling = false
    }
  }

  /** Releases the lock to the decision that has waited longest. */
  pass(key: string): void {
    const queue = this.#queues.get(key)!
    queue.order ??= queue.waiters?.values()
    const next = queue.order?.next().value
    if (next === undefined) this.#queues.delete(key)
    else next.resolve()
  }

  /** Rejects the decisions that wait. */
  refuseWaiting(key: string, error: Error): void {
    for (const waiter of this.#queues.get(key)!.waiters ?? []) waiter.reject(error)
  }
}

function waitIn(waiters: Set<Waiter>, signal: AbortSignalLike | undefined): Promise<void> {
  return new Promise((resolve, reject) => {
    const leave = (): void => {
      waiters.delete(waiter)
      stopListening?.()
    }
    const waiter: Waiter = {
      resolve() {
        leave()
        resolve()
      },
      reject(error) {
        leave()
        reject(error)
      },
    }
    const stopListening = signal && onAbort(signal, () => waiter.reject(abortedError(signal)))
    waiters.add(waiter)
  })
}
