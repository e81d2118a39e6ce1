/**
 * Runs before each test file, and fails a file that leaves a log open. Test files share their processes, so the timers
 * of that log would run during the tests of other files. A log on a manual clock has no such timers, and tests of
 * crashes abandon these logs on purpose.
 */
import { afterAll, expect } from 'vitest'
import { LogLifecycle } from '../packages/core/src/level/log-lifecycle.js'
import { Lifecycle } from '../packages/postgres/src/lifecycle.js'

/** The lifecycle of each open log, with the test that has opened it. */
const openLogs = new Map<{ close(): Promise<void> }, string>()
const restorers: (() => void)[] = []

observe(LogLifecycle.prototype, 'begin', (lifecycle, begun, { clock }) => {
  if ('advance' in clock) return
  noteOpen(lifecycle)
  begun.catch(() => openLogs.delete(lifecycle))
})
observe(LogLifecycle.prototype, 'close', (lifecycle) => openLogs.delete(lifecycle))
observe(Lifecycle.prototype, 'onClose', (lifecycle) => lifecycle.isClosed || noteOpen(lifecycle))
observe(Lifecycle.prototype, 'close', (lifecycle) => openLogs.delete(lifecycle))

afterAll(() => {
  for (const restore of restorers) restore()
  // The store of such a log may never answer, so nothing waits here.
  void Promise.allSettled([...openLogs.keys()].map((lifecycle) => lifecycle.close()))
  const tests = [...new Set(openLogs.values())]
  if (tests.length > 0) throw new Error(`These tests have left a log open:\n${tests.join('\n')}`)
})

function noteOpen(lifecycle: LogLifecycle | Lifecycle): void {
  if (openLogs.has(lifecycle)) return
  openLogs.set(lifecycle, expect.getState().currentTestName ?? 'the code before the tests')
}

/** Calls `listener` after each call of a method. A spy of vitest would end with the first `restoreAllMocks`. */
function observe<Name extends string, Target extends Record<Name, (...args: never[]) => unknown>>(
  prototype: Target,
  name: Name,
  listener: (
    target: Target,
    result: ReturnType<Target[Name]>,
    ...args: Parameters<Target[Name]>
  ) => unknown,
): void {
  const method = prototype[name]
  function observed(this: Target, ...args: Parameters<Target[Name]>): unknown {
    const result = method.apply(this, args) as ReturnType<Target[Name]>
    listener(this, result, ...args)
    return result
  }
  Object.assign(prototype, { [name]: observed })
  restorers.push(() => Object.assign(prototype, { [name]: method }))
}
