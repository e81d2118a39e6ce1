import { type AbortSignalLike, onAbort, unlessAborted } from '../contract/api/abort-signal.js'
import type { BasicLogApi } from '../contract/api/api.js'
import { checkNumber, checkOptions, checkSignal } from '../contract/arguments/arguments.js'
import { describeValue } from '../contract/arguments/names.js'
import { systemClock } from '../contract/clock.js'
import { ArgumentError, abortedError } from '../contract/errors.js'
import { isError } from '../contract/support/kinds.js'
import { type BackgroundWorker, type Participant, participantsOf } from './participants.js'
import { explainWait, newestEvents } from './wait-reasons.js'

// Every runtime has it, but TypeScript declares it only with the DOM or Node.js types.
declare const AbortController: new () => { readonly signal: AbortSignalLike; abort(): void }

/** Vitest and Jest end a test after five seconds, and their error names no cause. */
const timeoutMsDefault = 4000

export interface AllIdleOptions {
  /** Milliseconds of real time after which the call gives up, whatever the log's clock does. Default: 4,000. */
  timeoutMs?: number | undefined
  /** Makes the call give up earlier. */
  signal?: AbortSignalLike | undefined
}

/**
 * Resolves when these consumers, projections and workers of workflows have no work left, including the work that they
 * make for each other. Retries, sleeps and scheduled events that are not due are no work.
 *
 * Rejects at once if one of them is closed or has failed. After `timeoutMs`, it rejects with an error that says which of
 * them still have work, and why.
 */
export async function allIdle(
  log: BasicLogApi,
  workers: readonly BackgroundWorker[],
  options: AllIdleOptions = {},
): Promise<void> {
  if (typeof log?.history !== 'function') {
    throw new ArgumentError(`The first argument must be an open log; got ${describeValue(log)}`)
  }
  const wait = new Wait(log, participantsOf(workers))
  checkOptions(options, ['timeoutMs', 'signal'])
  const { signal } = options
  checkSignal(signal)
  if (signal?.aborted) throw abortedError(signal)
  const timeoutMs = checkNumber('timeoutMs', options.timeoutMs, {
    default: timeoutMsDefault,
    min: 1,
  })
  if (await within({ timeoutMs, signal }, (ended) => wait.untilIdle(ended))) return
  // A log that does not answer must not make the explanation hang.
  const reasons = (await within({ timeoutMs }, () => wait.explain())) ?? ['The log does not answer']
  const end = signal?.aborted ? 'when the signal fired' : `after ${timeoutMs} ms ('timeoutMs')`
  throw new Error([`The workers were not idle ${end}:`, ...reasons].join('\n- '))
}

class Wait {
  readonly #log: BasicLogApi & { appendDue?(): Promise<unknown> }
  readonly #participants: readonly Participant[]
  /** Those that have not been idle in the current round. */
  #busy = new Set<Participant>()
  /** The id of the log's last event before the wait. */
  #startId = 0n

  constructor(log: BasicLogApi, participants: readonly Participant[]) {
    this.#log = log
    this.#participants = participants
  }

  /** One worker can make work for another that was idle a moment ago. So only a round without a change counts. */
  async untilIdle(signal: AbortSignalLike): Promise<true> {
    const log = this.#log
    this.#startId = (await newestEvents(log, 1))[0]?.id ?? 0n
    for (let { point } = await log.history(); ;) {
      if (signal.aborted) throw abortedError(signal)
      // A consumer waits for the scheduled events that are due, but a projection does not.
      await log.appendDue?.()
      this.#busy = new Set(this.#participants)
      await Promise.all(this.#participants.map((one) => this.#awaitOne(one, signal)))
      const before = point
      point = (await log.history()).point
      if (point === before) return true
    }
  }

  explain(): Promise<string[]> {
    return explainWait(this.#log, [...this.#busy], this.#startId)
  }

  async #awaitOne(participant: Participant, signal: AbortSignalLike): Promise<void> {
    try {
      await participant.idle(signal)
    } catch (cause) {
      const reason = isError(cause) ? cause.message : String(cause)
      throw new Error(`${participant.title} cannot become idle: ${reason}`, { cause })
    }
    this.#busy.delete(participant)
  }
}

/** Resolves to undefined if the timeout or the signal comes first. The work's own signal fires in any case. */
async function within<Result>(
  { timeoutMs, signal }: AllIdleOptions & { timeoutMs: number },
  work: (ended: AbortSignalLike) => Promise<Result>,
): Promise<Result | undefined> {
  const ending = new AbortController()
  const end = (): void => ending.abort()
  const stopTimer = systemClock().setTimer(end, timeoutMs)
  const stopListening = signal && onAbort(signal, end)
  try {
    return await unlessAborted(work(ending.signal), ending.signal)
  } catch (error) {
    if (ending.signal.aborted) return undefined
    throw error
  } finally {
    stopTimer()
    stopListening?.()
    end()
  }
}
