/** Vitest compares bytes one by one, with several calls and arrays for each. */
import { Buffer } from 'node:buffer'
import { expect } from 'vitest'

/** Only confirms equal bytes of the same class. Vitest judges and describes everything else. */
function areEqualBytes(one: unknown, other: unknown): true | undefined {
  if (!(one instanceof Uint8Array && other instanceof Uint8Array)) return undefined
  return (one.constructor === other.constructor && Buffer.compare(one, other) === 0) || undefined
}

expect.addEqualityTesters([areEqualBytes])
