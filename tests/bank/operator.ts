/** What an operator does with a run that is failed or held. */
import { ArgumentError } from '@goethe/core'
import type { RunStatus, Workflows } from '@goethe/workflows'

/** Returns false if the retry is refused. */
export async function tryRetry(flows: Workflows, id: string, force = false): Promise<boolean> {
  try {
    await flows.retry(id, { force })
    return true
  } catch (error) {
    if (
      error instanceof ArgumentError &&
      /has gone on after its error|winner of a race/u.test(error.message)
    )
      return false
    throw error
  }
}

export function reasonOf({ error, heldBecause }: RunStatus): string | undefined {
  return heldBecause === undefined ? (error?.['reason'] as string | undefined) : 'misfit'
}
