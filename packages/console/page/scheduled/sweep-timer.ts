import type { ScheduledEvent } from './scheduled-event.js'

/** True for the recurring event with which a journal of workflows makes its workers remove finished runs. */
export function isSweepTimer({ key, type }: ScheduledEvent): boolean {
  return key === 'sweep' && type === 'SweepDue'
}
