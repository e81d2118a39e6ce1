/** Helpers with which the conformance suite of coordinators waits for results. */
import { isGoetheError } from '@goethe/core'
import type { ChangeOutcome, Coordinator } from '../src/coordinator/coordinator.js'

/** Returns the token of a successful change, and throws for any other outcome. */
export async function changed(change: ChangeOutcome | Promise<ChangeOutcome>): Promise<string> {
  const outcome = await change
  if (outcome.outcome === 'changed') return outcome.token
  const cause = 'cause' in outcome ? outcome.cause : undefined
  throw new Error(
    `The change should have succeeded, but its outcome is ${outcome.outcome}: ${String(cause)}`,
    {
      cause,
    },
  )
}

/** Reads the record, and retries until the coordinator answers. */
export async function untilRead(coordinator: Coordinator): ReturnType<Coordinator['read']> {
  for (;;) {
    try {
      return await coordinator.read()
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_UNAVAILABLE')) throw error
    }
  }
}

/** Changes the record, and retries while the attempt fails. */
export async function retried(change: () => Promise<ChangeOutcome>): Promise<string> {
  for (;;) {
    const outcome = await change()
    if (outcome.outcome !== 'failed') return changed(outcome)
  }
}

/** Watches a coordinator and counts the calls. */
export class Watched {
  readonly #coordinator: Coordinator
  readonly stop: () => void
  calls = 0
  #noted = 0
  #onCall: (() => void) | undefined

  constructor(coordinator: Coordinator) {
    this.#coordinator = coordinator
    this.stop = coordinator.watch(() => {
      this.calls++
      this.#onCall?.()
    })
  }

  /** Resolves when there was a call since the last time that this method resolved. */
  async called(): Promise<void> {
    while (this.calls === this.#noted) {
      await new Promise<void>((resolve) => {
        this.#onCall = resolve
      })
    }
    this.#noted = this.calls
  }

  /** Resolves when a read after a call returns the record with this token. */
  async until(token: string): Promise<void> {
    for (;;) {
      await this.called()
      if ((await untilRead(this.#coordinator))?.token === token) return
    }
  }
}
