import { assert } from '@goethe/core/contract'

/** Knows who reads values, so that no file disappears below a reader. */
export class ReaderCounts {
  #generation = 0
  /** The number of readers that began in each generation, in their order. */
  readonly #counts = new Map<number, number>()
  #waiting: { generation: number; run: () => Promise<void> }[] = []
  #running: Promise<unknown> = Promise.resolve()

  /** Registers a reader. Returns what `leave` needs. */
  enter(): number {
    this.#counts.set(this.#generation, (this.#counts.get(this.#generation) ?? 0) + 1)
    return this.#generation
  }

  leave(generation: number): void {
    assert(this.#counts.has(generation), 'a reader of the segments leaves once')
    const count = this.#counts.get(generation)! - 1
    if (count > 0) this.#counts.set(generation, count)
    else {
      this.#counts.delete(generation)
      this.#check()
    }
  }

  /** Runs a function once all readers have left that are there now. */
  afterAll(run: () => Promise<void>): void {
    this.#waiting.push({ generation: this.#generation++, run })
    this.#check()
  }

  /** Resolves when all readers have left that are there now. */
  left(): Promise<void> {
    return new Promise((resolve) => {
      this.afterAll(() => {
        resolve()
        return Promise.resolve()
      })
    })
  }

  /** Resolves when the functions that could run have ended. */
  async settled(): Promise<void> {
    await this.#running
  }

  #check(): void {
    const oldest = Math.min(...this.#counts.keys(), Infinity)
    const ready = this.#waiting.filter(({ generation }) => generation < oldest)
    if (ready.length === 0) return
    this.#waiting = this.#waiting.filter(({ generation }) => generation >= oldest)
    // A file that cannot be removed now is removed the next time that the store opens.
    const runs = ready.map(({ run }) => run().catch(() => undefined))
    this.#running = Promise.all([this.#running, ...runs])
  }
}
