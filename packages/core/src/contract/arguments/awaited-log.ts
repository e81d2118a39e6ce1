import { ArgumentError } from '../errors.js'

/** Throws ArgumentError for the promise of a log, which would otherwise fail later and less clearly. */
export function checkAwaited(log: unknown): void {
  if (log instanceof Promise) {
    throw new ArgumentError('The log must be open; got a promise, so await it first')
  }
}
