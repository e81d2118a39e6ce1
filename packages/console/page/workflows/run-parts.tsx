/** What the list of runs and the page of a run both show. */
import type { RunStateName, RunStatus, RunUndo, RunWait, StoredError } from '@goethe/workflows'
import type { JSX } from 'preact'
import { agoText } from '../parts/time.js'
import type { RowState } from './timeline-rows.js'
import type { Standstill } from './worker-notice.js'

type State =
  | RunStateName
  | RowState
  | RunUndo['state']
  | 'suspended'
  | 'undoing'
  | 'owes undos'
  | 'failed and undone'
  | 'cancelling'
  | 'queued'
  | 'delayed'
  | 'no worker'
  | 'completed despite cancellation'

const tones: Record<State, string> = {
  running: 'running',
  completed: 'active',
  queued: 'caution',
  delayed: 'caution',
  'no worker': 'caution',
  'completed despite cancellation': 'caution',
  waiting: 'caution',
  retrying: 'caution',
  cancelling: 'caution',
  'timed out': 'caution',
  failed: 'failed',
  cancelled: 'redacted',
  dropped: 'redacted',
  owed: 'caution',
  undoing: 'caution',
  undone: 'active',
  skipped: 'redacted',
  suspended: 'failed',
  'owes undos': 'failed',
  'failed and undone': 'failed',
}

export function StateBadge({ state }: { state: State }): JSX.Element {
  return <span class={`badge state ${tones[state]}`}>{capitalized(state)}</span>
}

/**
 * `standstill` says why no worker goes on. A run without a worker must not appear as 'Running'. A run is 'suspended' while
 * no worker can go on with it, and `isOwing` if it is stopped with undos left.
 */
export function shownStateOf(run: RunStatus, standstill: Standstill | undefined): State {
  if (run.heldBecause !== undefined) return 'suspended'
  if (run.isOwing) return 'owes undos'
  if (run.isUndoing) return 'undoing'
  if (run.isUndone && run.state === 'failed') return 'failed and undone'
  if (run.isCancelling) return 'cancelling'
  if (run.isCancelIgnored) return 'completed despite cancellation'
  if (run.isQueued) return run.state === 'waiting' ? 'delayed' : 'queued'
  return run.state === 'running' && standstill === 'has no running worker' ? 'no worker' : run.state
}

export function capitalized(word: string): string {
  return word[0]!.toUpperCase() + word.slice(1)
}

/** An error and its causes, each with its fields. */
export function errorLines(error: StoredError, prefix = ''): string[] {
  const { name, message, stack: _, cause, ...fields } = error
  const facts = Object.entries(fields).map(([field, value]) => `${field} ${String(value)}`)
  const line = `${prefix}${name}: ${message}${facts.length > 0 ? ` (${facts.join(', ')})` : ''}`
  return [line, ...(cause ? errorLines(cause, 'caused by ') : [])]
}

export function errorText(error: StoredError): string {
  return errorLines(error).join(', ')
}

/** The events that a `waitFor` wants, such as 'Paid order:17'. */
export function queryText(match: NonNullable<RunWait['match']>): string {
  return match
    .map(({ types = [], tags = [] }) => [types.join('|'), ...tags].join(' ').trim())
    .join(' or ')
}

export function waitText({ kind, until, match, skip, child }: Partial<RunWait>): string {
  const time = until && agoText(until)
  if (kind === 'step') return `next attempt ${time}`
  if (kind === 'sleep') return `wakes ${time}`
  if (kind === 'child') return `waits for ${child}`
  const which = skip ? `, match number ${skip + 1}` : ''
  return `waits for ${queryText(match ?? [])}${which}${time ? `, times out ${time}` : ''}`
}

const units = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1000],
] as const

/** A measured time, such as '12 ms', '1.5 s' or '3 d 4 h'. */
export function elapsedText(ms: number): string {
  if (ms < 1000) return `${Math.max(0, Math.round(ms))} ms`
  if (ms < 60_000) return `${(ms / 1000).toFixed(1)} s`
  const at = units.findIndex(([, size]) => ms >= size)
  const [[unit, size], [smaller, smallerSize]] = [units[at]!, units[at + 1]!]
  const rest = Math.floor((ms % size) / smallerSize)
  return `${Math.floor(ms / size)} ${unit}${rest === 0 ? '' : ` ${rest} ${smaller}`}`
}
