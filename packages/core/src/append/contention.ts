/**
 * Tells whether a commit is probably alone. A store may then wait for a fast disk without the thread pool, which
 * saves a third of the time. But other callers could not gather for the next commit meanwhile, and would not even
 * be noticed. So now and then a commit does not count as alone. A turn of the event loop serves the same purpose.
 */
import { calmCommits, commitsPerProbe } from '../limits.js'

export class Contention {
  /** Commits since one has met other work. */
  #calm = 0
  /** Commits since other callers could gather. */
  #unprobed = 0

  get isCalm(): boolean {
    return this.#calm >= calmCommits
  }

  /** Some work shares a commit, or waits for one. */
  note(): void {
    this.#calm = 0
  }

  /** The next commit has waited for a turn of the event loop. */
  noteTurn(): void {
    this.#unprobed = 0
  }

  /** Call it once for each commit. */
  isLone(): boolean {
    if (this.#calm++ >= calmCommits && ++this.#unprobed < commitsPerProbe) return true
    this.#unprobed = 0
    return false
  }
}
