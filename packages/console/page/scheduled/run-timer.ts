/** The scheduled events with which a workflow wakes its runs. */
import type { ScheduledEvent } from './scheduled-event.js'

export interface RunTimer {
  readonly runId: string
  /** False for the placeholder of a wait without a timeout. Its run does not expect it to fire. */
  readonly isExpected: boolean
}

/** A placeholder is due a hundred years after its wait has begun. */
const expectedMsMax = 50 * 365 * 86_400_000

/** Undefined for other events. */
export function runTimerOf({ type, tags = [], key, at }: ScheduledEvent): RunTimer | undefined {
  const runId = tags.find((tag) => tag.startsWith('run:'))?.slice('run:'.length)
  if (runId === undefined || !key.startsWith(`${runId}#`)) return undefined
  if (type !== 'Woken' && type !== 'Started') return undefined
  return { runId, isExpected: Date.parse(at) - Date.now() < expectedMsMax }
}
