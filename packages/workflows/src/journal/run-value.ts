import type { RunState } from './run-state.js'
import { storableValue } from '../values/value.js'

/** As `storableValue`. A run of format 1 gets plain JSON, because that format stores no types, and each replay must see the same. */
export function valueFor(run: RunState, what: string, given: unknown): unknown {
  const value = storableValue(what, given)
  return run.isFormat1 && value !== undefined ? JSON.parse(JSON.stringify(value, plain)) : value
}

function plain(_key: string, value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value]
  return typeof value === 'bigint' ? String(value) : value
}
