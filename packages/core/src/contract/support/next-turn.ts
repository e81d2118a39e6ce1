declare const setImmediate: ((callback: () => void) => unknown) | undefined
declare const setTimeout: (callback: () => void) => unknown

/** Resolves after the event loop has handled the input that is ready. */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => afterTurn(resolve))
}

/** A test that replaces the timers later must not stop the log. */
const afterTurn = typeof setImmediate === 'function' ? setImmediate : setTimeout
