import { isGoetheError } from '@goethe/core'

/**
 * Returns the result of a call, or undefined if the caller has no right to it, so that the command
 * can go on without it.
 */
export async function ifAllowed<Result>(call: Promise<Result>): Promise<Result | undefined> {
  try {
    return await call
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_FORBIDDEN')) return undefined
    throw error
  }
}
