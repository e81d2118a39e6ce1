import { inspect, isDeepStrictEqual } from 'node:util'
import type { Promised } from './promises.js'

/** The promises that this process has checked at least once. */
export const checked = new Set<Promised>()

export class BrokenPromise extends Error {}

/** `facts` say what is wrong if the check fails. */
export function check(promise: Promised, holds: boolean, ...facts: unknown[]): asserts holds {
  checked.add(promise)
  if (!holds) throw new BrokenPromise(`${promise}: ${show(facts)}`)
}

export function checkEqual(
  promise: Promised,
  what: unknown,
  actual: unknown,
  right: unknown,
): void {
  check(promise, isDeepStrictEqual(actual, right), what, 'gives', actual, 'instead of', right)
}

export function show(facts: readonly unknown[]): string {
  const style = { depth: 5, breakLength: Infinity, compact: true, maxStringLength: 120 }
  return facts.map((fact) => (typeof fact === 'string' ? fact : inspect(fact, style))).join(' ')
}
