import { expect, it } from 'vitest'
import { stateOf } from './projection-state.js'

it.for([
  [0, 1e6, 'ok'],
  [1e6, 1000, 'ok'],
  [1e6, 1e6, 'stalled'],
] as const)(
  'a projection that lags %i ms and is silent for %i ms is %s',
  ([lagMs, nowMs, state]) => {
    expect(stateOf({ state: 'ok', lagMs, updatedAt: new Date(0).toJSON() }, nowMs)).toBe(state)
  },
)

it.for([
  ['ok', true, 0, 'running'],
  ['ok', true, 1e6, 'stalled'],
  ['ok', false, 1000, 'stopped'],
  ['ok', false, 1e6, 'stalled'],
  ['retrying', false, 0, 'failed'],
] as const)(
  'the state %s with isRunning %s and a lag of %i ms shows as %s',
  ([state, isRunning, lagMs, shown]) => {
    expect(stateOf({ state, isRunning, lagMs, updatedAt: new Date(0).toJSON() }, 1e6)).toBe(shown)
  },
)
