import { processError } from 'vitest/internal/browser'

/** The difference that Vitest prints for an assertion that fails. */
export function reportOf(assertion: () => void): string {
  try {
    assertion()
  } catch (error) {
    return (processError(error) as { diff: string }).diff
  }
  throw new Error('The assertion has passed')
}
