/** Resolves after the event loop has handled the input that is ready, so that calls can gather. */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => afterTurn(resolve))
}

/** A test that replaces the timers later must not stop the log. */
const afterTurn: (callback: () => void) => unknown = globalThis.setImmediate ?? setTimeout
