/** Handles deliveries with the command of `goethe consume --exec`. */
import { type Delivery, type TopicSelector, systemClock } from '@goethe/core'
import { onAbort } from '@goethe/core/internal/api'
import { letterTopicOf, checkConsumerOptions } from '@goethe/core/internal/consumer'
import { formatDuration } from '@goethe/core/internal/text'
import type { DeliveryHandler } from './delivery-loop.js'
import { isByEnding, runForEvent } from './event-command.js'
import { messageOf } from '../output/failure.js'
import { escapeControls } from '../output/payload.js'
import type { ProcessGroups } from './process-groups.js'
import type { Shell } from '../shell.js'

/** Durations are in milliseconds. */
export interface CommandOptions {
  timeout?: number
  killAfter: number
  postpone?: number
  retryDelay?: number
  delayFirstRetry?: true
  maxAttempts?: number
  deadLetter?: string
  orderBy?: string
}

type HandlerOptions = CommandOptions & { topics: TopicSelector }

/** EX_TEMPFAIL of sysexits.h, which mail programs use for "try again later". */
export const postponeExitCode = 75

export function commandHandler(
  shell: Shell,
  command: string,
  groups: ProcessGroups | undefined,
  options: HandlerOptions,
): DeliveryHandler {
  const { timeout, killAfter: killAfterMs, postpone, retryDelay } = options
  const context = { environment: shell.environment, groups, killAfterMs }
  return async (delivery) => {
    const { event, attempt } = delivery
    const note = (text: string): Promise<void> =>
      shell.notes.line(`goethe: Event #${event.sequence}, attempt ${attempt}: ${text}`)
    const fail = async (error: string): Promise<void> => {
      await note(`${error}; ${whatFollows(delivery, options)}`)
      return delivery.nack({ delayMs: retryDelay, error })
    }
    const { signal, release } = stopSignal(delivery, timeout)
    const failure = await runForEvent(command, delivery, { signal, ...context }).finally(release)
    // A stopped command has not done its work, even if it exits with 0.
    if (delivery.signal.aborted) {
      await note(`the command was stopped. ${messageOf(delivery.signal.reason)}`)
      // The attempt is over. This only keeps `run` from acknowledging the event.
      return delivery.nack().catch(() => undefined)
    }
    if (signal.aborted) return fail(`the command ran longer than ${formatDuration(timeout!)}`)
    if (failure === undefined) return delivery.ack()
    // This process is ending for the same reason as the command, such as a closed pipe. So the event has not failed.
    if (await isByEnding(failure, shell)) return 'interrupted'
    if (failure.code !== postponeExitCode || postpone === undefined) return fail(failure.message)
    await note(`the command has postponed it by ${formatDuration(postpone)}`)
    return delivery.postpone({ delayMs: postpone })
  }
}

/**
 * Aborts with the delivery's signal, or after the timeout. The timeout of `run` does not fit, because it would start
 * the next attempt before the command has ended.
 */
function stopSignal(
  delivery: Delivery,
  timeoutMs: number | undefined,
): { signal: AbortSignal; release: () => void } {
  const stop = new AbortController()
  const abort = (): void => stop.abort()
  if (delivery.signal.aborted) abort()
  const stopListening = onAbort(delivery.signal, abort)
  const cancel = timeoutMs === undefined ? undefined : systemClock().setTimer(abort, timeoutMs)
  return {
    signal: stop.signal,
    release: () => {
      stopListening()
      cancel?.()
    },
  }
}

function whatFollows({ attempt, event }: Delivery, options: HandlerOptions): string {
  const { orderBy, deadLetter, retryDelay, delayFirstRetry } = options
  const given = { orderBy, maxAttempts: options.maxAttempts }
  const { maxAttempts } = checkConsumerOptions(options.topics, given)
  if (attempt >= maxAttempts) {
    const topic = deadLetter ?? letterTopicOf(event.topic)
    return `no attempts are left, so it moves to ${escapeControls(topic)}`
  }
  if (retryDelay !== undefined) return `it is redelivered after ${formatDuration(retryDelay)}`
  return `it is redelivered ${attempt === 1 && !delayFirstRetry ? 'at once' : 'after a delay'}`
}
