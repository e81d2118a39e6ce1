/** The location in the code that has begun an operation. It is never stored, and compares only replays of one process. */

export interface CallSite {
  /** The positions of the calls on the stack, from the innermost. */
  readonly calls: readonly string[]
  /** The positions at which further functions await the outermost of these. */
  readonly awaits: readonly string[]
}

export function callSite(): CallSite {
  const [calls, awaits]: [string[], string[]] = [[], []]
  // Tools for source maps rewrite a stack, and can drop the word 'async' of a frame. So this takes the engine's own frames.
  const format: unknown = Reflect.get(Error, 'prepareStackTrace')
  Reflect.set(Error, 'prepareStackTrace', plainStack)
  const { stack = '' } = new Error('Call site')
  Reflect.set(Error, 'prepareStackTrace', format)
  for (const frame of stack.split('\n')) {
    const position = /[^\s(@]+:\d+:\d+/u.exec(frame)?.[0]
    if (position === undefined || position.startsWith('node:')) continue
    ;(/\basync[ *]/u.test(frame) ? awaits : calls).push(position)
  }
  return { calls, awaits }
}

/** The depth of a stack depends on the function that was resumed. So only the frames that both have count. */
export function agree(one: readonly string[] = [], other: readonly string[] = []): boolean {
  return one.every((position, depth) => position === (other[depth] ?? position))
}

function plainStack(_error: Error, frames: { isAsync(): boolean; toString(): string }[]): string {
  return frames.map((frame) => `${frame.isAsync() ? 'async ' : ''}${frame.toString()}`).join('\n')
}
