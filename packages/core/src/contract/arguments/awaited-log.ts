import { ArgumentError } from '../errors.js'
import { isPromise } from '../support/kinds.js'
import { describeValue } from './names.js'

/** Throws ArgumentError for the promise of a log, which would otherwise fail later and less clearly. */
export function checkAwaited(log: unknown): void {
  if (isPromise(log)) {
    throw new ArgumentError('The log must be open; got a promise, so await it first')
  }
}

/** Throws ArgumentError for anything that cannot read events. */
export function checkReadable(log: { read?: unknown }): void {
  checkAwaited(log)
  if (typeof log?.read === 'function') return
  throw new ArgumentError(`The first argument must be an open log; got ${describeValue(log)}`)
}
