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

  /** These operations, and all that have followed them, directly or through others. */
  from(names: Iterable<string>): Set<string> {
    const reached = new Set(names)
    for (const one of reached) for (const next of this.successors.get(one) ?? []) reached.add(next)
    return reached
  }
}
