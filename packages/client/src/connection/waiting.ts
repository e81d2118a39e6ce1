/** Waits with a limit: a deadline, an AbortSignal, or the end of the client. */
import { type AbortSignalLike, GoetheError } from '@goethe/core'
import { abortedError } from '@goethe/core/internal/basics'
import type { CallContext } from './call-context.js'
import { closedError } from './failures.js'

/** The deadline of a call that starts now, on the connection's clock in milliseconds. */
export function deadlineOf({ options }: CallContext): number {
  return options.nowMs() + options.deadlineMs
}

/**
 * Resolves with the value of the promise, or with undefined if the deadline, the signal or the
 * client's end comes first.
 */
export async function before<Value>(
  connection: CallContext,
  promise: Promise<Value>,
  end: number,
  signal?: AbortSignalLike,
): Promise<Value | undefined> {
  const { clock, nowMs } = connection.options
  const { promise: interrupted, resolve: wake } = Promise.withResolvers<undefined>()
  const onEnd = (): void => {
    wake(undefined)
  }
  const stopTimer = end === Infinity ? undefined : clock.setTimer(onEnd, Math.max(end - nowMs(), 0))
  const stopListening = connection.onEnd(signal, onEnd)
  if (connection.closed || signal?.aborted === true) onEnd()
  try {
    return await Promise.race([promise, interrupted])
  } finally {
    stopTimer?.()
    stopListening()
  }
}

/** Waits; rejects with GOETHE_ABORTED or GOETHE_CLOSED if the signal fires or the client closes. */
export async function pause(
  connection: CallContext,
  delayMs: number,
  signal?: AbortSignalLike,
): Promise<void> {
  const never = new Promise<never>(() => undefined)
  await before(connection, never, connection.options.nowMs() + delayMs, signal)
  throwIfClosedOrAborted(connection, signal)
}

/** Throws GOETHE_CLOSED or GOETHE_ABORTED if the client is closed or the signal has fired. */
export function throwIfClosedOrAborted(connection: CallContext, signal?: AbortSignalLike): void {
  if (connection.closed) throw closedError()
  if (signal?.aborted === true) throw abortedError(signal)
}

/** Creates the error for a call that the server received but did not answer. */
export function noAnswerError({ options, address }: CallContext): GoetheError {
  if (options.local !== undefined) {
    const message = `${options.local.name} did not answer within ${options.deadlineMs} ms`
    return new GoetheError('GOETHE_DEADLINE', message)
  }
  return new GoetheError(
    'GOETHE_DEADLINE',
    `The server at goethe://${address} did not answer within ${options.deadlineMs} ms (deadlineMs); check the server, or raise that option`,
  )
}
