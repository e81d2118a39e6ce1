import type { Input } from '../replica/input.js'

/** Tracks the I/O that the replica's state machine has asked for, and passes its outcome back as an input. */
export class WorkInFlight {
  readonly #input: (input: Input) => void
  readonly #work = new Set<Promise<void>>()

  constructor(input: (input: Input) => void) {
    this.#input = input
  }

  /** Adds work on the disk. If it fails, nothing that memory knows of the disk can be trusted. */
  onDisk(work: Promise<void>, done?: () => void): void {
    this.add(
      work.then(done, (error: unknown) => {
        this.#input({ type: 'storage-failed', reason: (error as Error).message })
      }),
    )
  }

  /** Adds work that ends in an input and never fails. */
  answering(work: Promise<Input>): void {
    this.add(
      work.then((answer) => {
        this.#input(answer)
      }),
    )
  }

  /** Adds work that never fails. */
  add(work: Promise<void>): void {
    this.#work.add(work)
    void work.finally(() => this.#work.delete(work))
  }

  /** Resolves once everything that is in flight now is done. */
  async settled(): Promise<void> {
    await Promise.all(this.#work)
  }
}
