/**
 * Keeps the owner's process alive while one of its own calls waits, for example for the events of another
 * process. Nothing that it does for other processes keeps it alive, so a script exits when it is done.
 */
import type { Clock } from '@goethe/core'
import { isPromise } from '@goethe/core/internal/support'

export class KeepAlive {
  /** It never fires. It keeps the process alive while it is referenced, which is while `#waiting` is above 0. */
  readonly #timer = setInterval(() => undefined, 2 ** 30).unref()
  #waiting = 0
  readonly #resolved = <Value>(value: Value): Value => {
    if (--this.#waiting === 0) this.#timer.unref()
    return value
  }
  readonly #rejected = (error: unknown): never => {
    throw this.#resolved(error)
  }

  readonly #ended: (error: unknown) => never

  /** `explain` chooses the error with which a reader, a cursor or a consumer rejects. */
  constructor(explain: (error: unknown) => unknown) {
    this.#ended = (error) => this.#rejected(explain(error))
  }

  /** Keeps the process alive until the promise settles. */
  until<Value>(promise: Promise<Value>, rejected = this.#rejected): Promise<Value> {
    if (this.#waiting++ === 0) this.#timer.ref()
    return promise.then(this.#resolved, rejected)
  }

  /** Calls a method. If that returns a reader, a cursor or a consumer, their calls count too. */
  call(target: object, name: PropertyKey, args: unknown[], rejected = this.#rejected): unknown {
    const result: unknown = Reflect.apply(Reflect.get(target, name), target, args)
    if (isPromise(result)) return this.until(result, rejected)
    if (typeof result !== 'object' || result === null) return result
    // Such a read waits only for the disk, and a proxy would slow down each of its events.
    if (name === 'read' && !args.some(asksToFollow)) return result
    return new Proxy(result, {
      get: (object, key): unknown => {
        const value: unknown = Reflect.get(object, key)
        if (typeof value !== 'function' || key === 'constructor') return value
        return (...given: unknown[]) => this.call(object, key, given, this.#ended)
      },
    })
  }

  close(): void {
    clearInterval(this.#timer)
  }
}

function asksToFollow(options: unknown): boolean {
  return (options as { follow?: unknown } | undefined)?.follow === true
}

/** Returns a clock whose timers do not keep the process alive. */
export function inBackground(clock: Clock): Clock {
  return {
    now: () => clock.now(),
    ...(clock.elapsedMs && { elapsedMs: () => clock.elapsedMs!() }),
    setTimer: (callback, delayMs) => clock.setTimer(callback, delayMs, 'background'),
  }
}
