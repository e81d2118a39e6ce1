import type { Projection } from '../server/answers.js'

/** A running projection reports its progress each second. Heartbeats do not count: one that hangs sends them too. */
const silenceMsMax = 60_000

/** 'stalled' if events wait, and no worker has reported for as long. */
export function stateOf(
  {
    state,
    lagMs,
    updatedAt,
    isRunning,
  }: Pick<Projection, 'state' | 'lagMs' | 'updatedAt' | 'isRunning'>,
  nowMs = Date.now(),
): Projection['state'] | 'stalled' | 'running' | 'stopped' {
  if (state !== 'ok') return isRunning === false ? 'failed' : state
  if (Math.min(lagMs, nowMs - Date.parse(updatedAt)) > silenceMsMax) return 'stalled'
  if (isRunning === undefined) return 'ok'
  return isRunning ? 'running' : 'stopped'
}
