/**
 * The start of a run with `delayMs`. It begins with a "quiet" `Started`: a copy under another type, which reserves the
 * run's id and wakes no worker. A scheduled event appends the real `Started` when the delay is over.
 */
import type { ConflictingEvents, WaitingEvent } from '@goethe/core'
import type { Change } from './changes.js'
import {
  type Delay,
  type Draft,
  delayName,
  journalEvent,
  timerKeyOf,
  quietType,
  runTag,
  startTypes,
  withSince,
} from './stored-form.js'

/** The condition of a start. `after` is the last position of the run that had the id before. */
export function unlessStarted(id: string, after?: bigint): ConflictingEvents {
  const types = after === undefined ? startTypes : [...startTypes, 'Retried']
  return { match: { types, tags: [runTag(id)] }, after }
}

export function delayed(id: string, start: Draft, delay: Delay, after?: bigint): Change {
  const payload = JSON.stringify({ delay, ...JSON.parse(start.payload) })
  const time = 'at' in delay ? { at: new Date(delay.at) } : delay
  const unless = { match: { types: ['Started', 'CancelRequested'], tags: [runTag(id)] }, after }
  return {
    events: [{ ...start, type: quietType('Started'), payload }],
    schedule: [{ key: timerKeyOf(id, delayName), event: withDelayFlag(start), unless, ...time }],
  }
}

/** Flags a scheduled start that nobody may append before its time. */
export function withDelayFlag(start: Draft): Draft {
  return { ...start, metadata: { ...start.metadata, isDelayed: true } }
}

export function hasDelayFlag(start: WaitingEvent): boolean {
  return start.metadata?.['isDelayed'] === true
}

/** Turns a start with that flag into a delayed run. It comes from `starting`, or a sweep of release 0.6 has left only this. */
export function delayedFrom(id: string, start: WaitingEvent, after?: bigint): Change {
  const payload = JSON.stringify(withSince(JSON.parse(start.text()), start))
  const event = journalEvent({ type: 'Started', tags: start.tags, payload })
  const change = delayed(id, event, { at: start.at.getTime() }, after)
  return { unschedule: [{ key: timerKeyOf(id, '') }], ...change }
}
