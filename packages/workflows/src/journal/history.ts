/** All reactions of a run in their stored order. Unlike `Reactions`, it keeps those that a retry has taken back. */
import type { Reaction } from './reactions.js'

export class History {
  /** For each outcome that the function has got: all that it ever began then. */
  readonly successors = new Map<string, readonly string[]>()
  /** For each operation: the reaction in which it first began. */
  readonly origins = new Map<string, Reaction>()
  readonly #endedAt = new Map<string, number>()

  add(reaction: Reaction): void {
    const { to, began } = reaction
    if (!this.#endedAt.has(to)) this.#endedAt.set(to, this.#endedAt.size)
    this.successors.set(to, this.successors.get(to)?.concat(began) ?? began)
    for (const name of began) if (!this.origins.has(name)) this.origins.set(name, reaction)
  }

  /** True if the function has got both outcomes, at first in this order. */
  cameBefore(name: string, other: string): boolean {
    return (this.#endedAt.get(name) ?? NaN) < (this.#endedAt.get(other) ?? NaN)
  }

  /** True if one of the operations that have followed this one, directly or through others, passes the test. */
  ledTo(name: string, test: (later: string) => boolean): boolean {
    const reached = new Set(this.successors.get(name))
    for (const one of reached) {
      if (test(one)) return true
      for (const next of this.successors.get(one) ?? []) reached.add(next)
    }
    return false
  }
}
