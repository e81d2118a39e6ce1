import type { Projection } from '../server/answers.js'

/** A running projection reports its progress each second. Without new events it is silent, so nobody can tell. */
const silenceMsMax = 60_000

/** 'stalled' if events wait, and no instance has reported for as long. */
export function stateOf(
  { state, lagMs, updatedAt }: Pick<Projection, 'state' | 'lagMs' | 'updatedAt'>,
  nowMs = Date.now(),
): Projection['state'] | 'stalled' {
  return state === 'ok' && Math.min(lagMs, nowMs - Date.parse(updatedAt)) > silenceMsMax
    ? 'stalled'
    : state
}
