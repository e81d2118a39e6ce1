import { assert } from '@goethe/core/internal/basics'

/** An iterator or a snapshot. It may stay for long, but it sees no later writes. */
export interface FixedReader {
  readonly generation: number
  /** The newest segment that it can point to. The reader sets this once it has its view. */
  lastSegment: number
}

interface Waiting {
  readonly generation: number
  readonly segment: number
  readonly run: () => Promise<void>
}

/**
 * Knows who reads values, so that no file disappears below a reader. Each `afterAll` begins a new generation, so its
 * function waits only for the readers of earlier ones.
 */
export class ReaderCounts {
  #generation = 0
  /** The number of readers that began in each generation, in their order. */
  readonly #counts = new Map<number, number>()
  readonly #fixed = new Set<FixedReader>()
  #waiting: Waiting[] = []
  #running: Promise<unknown> = Promise.resolve()
  /** Called when a function has to wait for an iterator or a snapshot. */
  onKept: () => void = () => undefined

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

  enterFixed(): FixedReader {
    const reader = { generation: this.#generation, lastSegment: Infinity }
    this.#fixed.add(reader)
    return reader
  }

  leaveFixed(reader: FixedReader): void {
    assert(this.#fixed.has(reader), 'a reader of the segments leaves once')
    this.#fixed.delete(reader)
    if (reader.generation < this.#generation) this.#check()
  }

  /** Runs a function once all readers have left that are there now, except those that cannot point to `segment`. */
  afterAll(run: () => Promise<void>, segment = 0): void {
    const waiting = { generation: this.#generation++, segment, run }
    this.#waiting.push(waiting)
    if (this.#isKept(waiting)) this.onKept()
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
    const ready = this.#waiting.filter((one) => one.generation < oldest && !this.#isKept(one))
    if (ready.length === 0) return
    this.#waiting = this.#waiting.filter((one) => !ready.includes(one))
    // A file that cannot be removed now is removed the next time that the store opens.
    const runs = ready.map(({ run }) => run().catch(() => undefined))
    // Each array of results would contain the one before it.
    this.#running = Promise.all([this.#running, ...runs]).then(() => undefined)
  }

  #isKept({ generation, segment }: Waiting): boolean {
    for (const reader of this.#fixed)
      if (reader.generation <= generation && reader.lastSegment >= segment) return true
    return false
  }
}
