import { expect } from 'vitest'
import { isGoetheError } from '../src/index.js'

export async function assertCode(promise: Promise<unknown>, code: string): Promise<void> {
  const outcome = await promise.then(
    (value) => ({ fulfilledWith: value }),
    (error: unknown) => (isGoetheError(error) ? error.code : String(error)),
  )
  expect(outcome).toBe(code)
}
