import { checkBoolean, checkNumber, checkOptions } from '@goethe/core/contract'
import { isPermanent } from '@goethe/core/internal'
import { checkFunction } from '../checks.js'
import { storedError } from '../errors.js'
import { done, retrying } from '../journal/changes.js'
import { keyOf } from '../journal/stored-form.js'
import { storableValue } from '../values/value.js'
import { attemptsMax, foreverMs } from '../limits.js'
import type { Step, StepOptions } from '../run-api.js'
import type { Operation, Scope, Settings } from './operation.js'
import { Progress } from './progress.js'

type Work = (step: Step) => unknown

type Attempt = { value: unknown } | { error: unknown; isFinal: boolean }

export function step({ onError }: Settings, work: Work, options: StepOptions = {}): Operation {
  checkFunction('The work of a step', work)
  checkOptions(options, ['maxAttempts', 'retryDelayMs', 'retryDelayMsMax', 'shielded'])
  const { maxAttempts, delayMsAfter } = checkRetries(options)
  return {
    kind: 'step',
    isShielded: checkBoolean('shielded', options.shielded),
    async advance(scope) {
      const { name, writer, signal } = scope
      const { failures = 0, wait } = writer.state.operations.get(name) ?? {}
      if (wait !== undefined && wait.dueAt === undefined) return undefined
      const attempt = failures + 1
      const beganMs = performance.now()
      const result = await tryWork(work, scope, attempt, new Progress(scope, onError))
      const facts = { name, attempt, durationMs: Math.round(performance.now() - beganMs) }
      if ('value' in result) return done(writer.state, { kind: 'step', ...facts, ...result })
      // The abort is the likely cause, so the attempt does not count.
      if (signal.aborted) return undefined
      const error = storedError(result.error)
      if (result.isFinal || attempt >= maxAttempts) {
        return done(writer.state, { kind: 'step', ...facts, error })
      }
      return retrying(writer.state.id, { ...facts, error, delayMs: delayMsAfter(attempt) })
    },
  }
}

async function tryWork(
  work: Work,
  scope: Scope,
  attempt: number,
  progress: Progress,
): Promise<Attempt> {
  const { name, writer, signal } = scope
  const key = keyOf(writer.state.id, name)
  let hasReturned = false
  try {
    const value = await work({
      key,
      attempt,
      signal,
      progress: (report) => progress.report(report),
    })
    hasReturned = true
    return { value: storableValue(`The result of step '${name}'`, value) }
  } catch (error) {
    // A refused result would be refused again, and the work has had its effect.
    return { error, isFinal: hasReturned || isPermanent({ error }) }
  } finally {
    await progress.close()
  }
}

function checkRetries(options: StepOptions): {
  maxAttempts: number
  delayMsAfter: (attempt: number) => number
} {
  const delays = { min: 0, max: foreverMs }
  const firstMs = checkNumber('retryDelayMs', options.retryDelayMs, { default: 1000, ...delays })
  const longestMs = checkNumber('retryDelayMsMax', options.retryDelayMsMax, {
    default: Math.max(firstMs, 60 * 60_000),
    ...delays,
  })
  return {
    maxAttempts: checkNumber('maxAttempts', options.maxAttempts, {
      default: 3,
      min: 1,
      max: attemptsMax,
    }),
    delayMsAfter: (attempt) => Math.min(firstMs * 2 ** (attempt - 1), longestMs),
  }
}
