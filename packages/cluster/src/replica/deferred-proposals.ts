/**
 * Proposals that arrive while the leader hands over. Nothing was done with them, so they can wait
 * for the end of the handover, which is near, and then go to the next leader.
 */
import type { Context } from './context.js'
import type { Refusal } from './effect.js'

export class DeferredProposals {
  #proposals: number[] = []
  #bytes = 0

  constructor(private readonly context: Context) {}

  /** Returns false if too many bytes wait already. */
  add(proposal: number, bytes: number): boolean {
    if (this.#bytes + bytes > this.context.options.limits.proposedBytesMax) return false
    this.#proposals.push(proposal)
    this.#bytes += bytes
    return true
  }

  refuse(refusal: Refusal): void {
    for (const proposal of this.#proposals) this.context.emit({ type: 'reject', proposal, refusal })
    this.#proposals = []
    this.#bytes = 0
  }
}
