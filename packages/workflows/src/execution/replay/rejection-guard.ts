/**
 * An error that a replay hands to the function also rejects the promises of its helpers, which it may await later or
 * never. Node.js would end the process for that. So this marks the promises that settle in one turn as handled.
 * A listener for 'unhandledRejection' would not do: the application's own listeners would still get the error.
 */

/**
 * Guards the promises that settle until the queue of microtasks is empty, or until the caller stops it. A rejected
 * promise that the function has both made and dropped in this turn stays unhandled, unless its error passes `isOurs`.
 * `dropped` collects the promises that nothing awaits, each with its error once it has one.
 * `forgotten` collects those of them that are pending and follow no other promise, as that of an async function.
 * `pending` collects all promises that have not settled.
 */
export function guardRejections(
  isOurs: (error: unknown) => boolean,
  dropped: Map<Promise<unknown>, unknown> = new Map(),
  forgotten?: Set<Promise<unknown>>,
  pending?: Set<Promise<unknown>>,
): () => void {
  const settled: Promise<unknown>[] = []
  let stopHooks = watchPromises({
    init(promise, parent) {
      dropped.set(promise, undefined)
      pending?.add(promise)
      if (parent === undefined) return void forgotten?.add(promise)
      dropped.delete(parent)
      forgotten?.delete(parent)
    },
    settled(promise) {
      settled.push(promise)
      forgotten?.delete(promise)
      pending?.delete(promise)
    },
  })
  const stop = (): void => {
    stopHooks?.()
    stopHooks = undefined
    for (const promise of settled.splice(0)) {
      // A subclass may begin work in its own `then`.
      void Promise.prototype.then.call(promise, undefined, (error: unknown) => {
        if (dropped.has(promise)) dropped.set(promise, error)
        if (dropped.has(promise) && !isOurs(error)) throw error
      })
    }
  }
  // Such a tick comes after the last microtask, but before Node.js looks for unhandled rejections.
  if (stopHooks !== undefined)
    void Promise.resolve().then(() => process.getBuiltinModule('node:process').nextTick(stop))
  return stop
}

interface Hooks {
  init(promise: Promise<unknown>, parent: Promise<unknown> | undefined): void
  settled(promise: Promise<unknown>): void
}

/** Returns undefined if the runtime lacks the hooks of V8. */
function watchPromises(hooks: Hooks): (() => void) | undefined {
  try {
    return process.getBuiltinModule('node:v8').promiseHooks.createHook(hooks) as () => void
  } catch {
    return undefined
  }
}
