/** One call of the work of a step, with its context, its span, its timeout and its reports of progress. */
import { systemClock } from '@goethe/core'
import { type TracingHooks, inStepSpanKey, onAbort } from '@goethe/core/internal/api'
import { errorOf } from '../errors.js'
import { stepKeyOf } from '../journal/identity.js'
import type { Step } from '../run-api.js'
import type { Scope } from './operation.js'
import { Progress } from './progress.js'

export interface Work {
  readonly call: (step: Step) => unknown
  readonly timeoutMs: number | undefined
  readonly onError: (error: unknown) => void
}

/** Returns a function that runs others in the present context of each AsyncLocalStorage, if the runtime has those. */
export function presentContext(): <Result>(call: () => Result) => Result {
  const hooks = globalThis.process?.getBuiltinModule?.('node:async_hooks')
  if (hooks === undefined) return (call) => call()
  const resource = new hooks.AsyncResource('GoetheStep')
  return (call) => resource.runInAsyncScope(call)
}

export async function tryWork(
  { call, timeoutMs, onError }: Work,
  scope: Scope,
  attempt: number,
): Promise<{ value: unknown } | { error: unknown }> {
  const { name } = scope
  const { state, journal } = scope.writer
  const progress = new Progress(scope, onError)
  const callWith = async (signal: AbortSignal): Promise<unknown> =>
    await call({
      key: stepKeyOf(state, name),
      attempt,
      signal,
      progress: (report) => progress.report(report),
    })
  const work = (): Promise<unknown> =>
    timeoutMs === undefined ? callWith(scope.signal) : within(timeoutMs, scope, callWith)
  const step = { workflow: state.started!.data!.workflow, run: state.id, name, attempt }
  const stopKeepingAlive = timeoutMs === undefined ? undefined : scope.keepAliveFor(timeoutMs)
  try {
    return {
      value: await ((journal.log as Partial<TracingHooks>)[inStepSpanKey]?.(step, work) ?? work()),
    }
  } catch (error) {
    return { error }
  } finally {
    stopKeepingAlive?.()
    await progress.close()
  }
}

/** Rejects after the timeout, even if the work ignores its signal. */
function within(
  timeoutMs: number,
  { name, signal }: Scope,
  work: (signal: AbortSignal) => Promise<unknown>,
): Promise<unknown> {
  const controller = new AbortController()
  onAbort(signal, () => controller.abort(signal.reason))
  return new Promise((resolve, reject) => {
    const timeOut = (): void => {
      const error = errorOf({
        name: 'TimeoutError',
        message: `Step '${name}' took longer than its timeout of ${timeoutMs} ms`,
      })
      reject(error)
      controller.abort(error)
    }
    const cancelTimer = systemClock().setTimer(timeOut, timeoutMs, 'background')
    work(controller.signal).finally(cancelTimer).then(resolve, reject)
  })
}
