/**
 * Finds out which runs are queued. A run that a worker has just taken has stored nothing yet. So only the description
 * of the workers' consumer, the executor, can tell it from a queued one.
 */
import type { ConsumerDescription } from '@goethe/core'
import { type Journal, executorName, ifAllowed } from '../journal/journal.js'
import type { RunState } from '../journal/run-state.js'
import { describedEventsMax } from '../tuning.js'

/** What the workers of a journal were doing at one moment. */
export class Queue {
  readonly #executor: ConsumerDescription | undefined

  /** It asks the log only if one of the runs may be queued. Load the runs first. */
  static async of(journal: Journal, runs: readonly RunState[]): Promise<Queue> {
    const mustAsk = runs.some((run) => mayBeQueued(run) && run.delay === undefined)
    return new Queue(mustAsk ? await ifAllowed(describeExecutor(journal)) : undefined)
  }

  constructor(executor?: ConsumerDescription) {
    this.#executor = executor
  }

  /** True if no worker has begun the run. It is false if the caller may not see the consumer. */
  has(run: RunState): boolean {
    if (!mayBeQueued(run)) return false
    const { id, position, sequence } = run.started!
    if (run.delay !== undefined || position === 0n) return true
    if (this.#executor === undefined || isHandled(this.#executor, sequence)) return false
    const { running, delayed } = this.#executor
    const begun = [...running, ...delayed.filter(({ attempts }) => attempts > 0)]
    const isCut = Math.max(running.length, delayed.length) === describedEventsMax
    return !isCut && !begun.some((wakeUp) => wakeUp.id === position || wakeUp.id === id)
  }

  /** When a worker has taken the start of the run, if it still handles that. */
  takenAt({ started }: RunState): Date | undefined {
    return this.#executor?.running.find(({ id }) => id === started?.position)?.startedAt
  }
}

export async function isQueued(journal: Journal, run: RunState): Promise<boolean> {
  return (await Queue.of(journal, [run])).has(run)
}

export function describeExecutor({ log, topic }: Journal): Promise<ConsumerDescription> {
  return log.describeConsumer(topic, executorName, { limit: describedEventsMax })
}

export function isHandled({ handled = [] }: ConsumerDescription, sequence = Infinity): boolean {
  return handled.some(({ from, to }) => from <= sequence && sequence <= to)
}

function mayBeQueued({ started, lastRecordId, progress }: RunState): boolean {
  if (started?.data === undefined || started.data.continues !== undefined) return false
  return lastRecordId === started.id && progress === undefined
}
