/**
 * Tells whether a commit is probably alone. A store may then wait for a fast disk without the thread pool, which
 * saves a third of the time. But other callers could not gather for the next commit meanwhile, and would not even
 * be noticed. So some commits never count as alone.
 */
import { calmCommits, commitsPerProbe } from '../limits.js'

export class Contention {
  /** Commits since one has met other work. */
  #calm = 0

  /** Some work shares a commit, or waits for one. */
  note(): void {
    this.#calm = 0
  }

  /** Call it once for each commit. */
  isLone(): boolean {
    return ++this.#calm > calmCommits && this.#calm % commitsPerProbe !== 0
  }
}
