/** The location in the code that has begun an operation. It is never stored, and compares only replays of one process. */

export interface CallSite {
  /** The positions of the calls on the stack, from the innermost. */
  readonly calls: readonly string[]
  /** The positions at which further functions await the outermost of these. */
  readonly awaits: readonly string[]
  /** False if a queue, such as that of p-limit, hides some callers. */
  readonly isComplete: boolean
}

/** The stack counts up to the function with the name `root`. */
export function callSite(root: string): CallSite {
  const [calls, awaits]: [string[], string[]] = [[], []]
  // Tools for source maps rewrite a stack, and can drop the word 'async' of a frame. So this takes the engine's own frames.
  const own = Object.entries({ prepareStackTrace: plainStack, stackTraceLimit: 100 })
  const before = own.map(([key]): [string, unknown] => [key, Reflect.get(Error, key)])
  for (const [key, value] of own) Reflect.set(Error, key, value)
  const { stack = '' } = new Error('Call site')
  for (const [key, value] of before) Reflect.set(Error, key, value)
  for (const frame of stack.split('\n')) {
    if (frame.includes(root)) return { calls, awaits, isComplete: true }
    const position = /[^\s(@]+:\d+:\d+/u.exec(frame)?.[0]
    if (position === undefined || position.startsWith('node:')) continue
    ;(/\basync[ *]/u.test(frame) ? awaits : calls).push(position)
  }
  return { calls, awaits, isComplete: false }
}

/** The depth of a stack depends on the function that was resumed. So only the frames that both have count. */
export function isSameCode(one: CallSite, other: CallSite): boolean {
  const agree = (part: 'calls' | 'awaits'): boolean =>
    one[part].every((position, depth) => position === (other[part][depth] ?? position))
  return agree('calls') && (one.calls.length !== other.calls.length || agree('awaits'))
}

function plainStack(_error: Error, frames: { isAsync(): boolean; toString(): string }[]): string {
  return frames.map((frame) => `${frame.isAsync() ? 'async ' : ''}${frame.toString()}`).join('\n')
}
