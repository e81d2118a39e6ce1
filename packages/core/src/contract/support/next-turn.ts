/** A turn of the event loop is no wait for a time, so the fake timers of a program's tests must not hold it back. */

type Defer = (callback: () => void) => unknown

interface Timers {
  scheduler?: { yield?(): Promise<void> }
}

declare const process: { getBuiltinModule?(id: string): Timers | undefined } | undefined
declare const setImmediate: Defer | undefined
declare const setTimeout: Defer

/** Resolves after the event loop has handled the input that is ready. */
export function nextTurn(): Promise<void> {
  return timers?.scheduler?.yield?.() ?? new Promise(afterTurn)
}

/** In Node.js, `yield` does what `setImmediate` does, and no test runner replaces it. */
const timers =
  typeof process === 'undefined' ? undefined : process.getBuiltinModule?.('node:timers/promises')

const currentDefer = (): Defer => (typeof setImmediate === 'function' ? setImmediate : setTimeout)
const deferAtLoad = currentDefer()

/** If the timers have changed since this module was loaded, either the old or the new ones are real. */
function afterTurn(callback: () => void): void {
  const defer = currentDefer()
  defer(callback)
  if (defer !== deferAtLoad) deferAtLoad(callback)
}
