import type { Logger } from './observe/log-writer.js'

/** Reverts a step. It gets the rest of the deadline. */
type Undo = (deadlineMs: number) => Promise<void>

/** Steps of a start, which are reverted in reverse order. */
export class StepStack {
  readonly #logger: Logger
  readonly #steps: { name: string; undo: Undo }[] = []

  constructor(logger: Logger) {
    this.#logger = logger
  }

  /** Runs a start, and reverts its steps if it fails. */
  static async run<Result>(
    logger: Logger,
    start: (steps: StepStack) => Promise<Result>,
  ): Promise<Result> {
    const steps = new StepStack(logger)
    try {
      return await start(steps)
    } catch (error) {
      await steps.undo(0)
      throw error
    }
  }

  /** Notes that a step has succeeded, and how to revert it. */
  done(name: string, undo: Undo): void {
    this.#steps.push({ name, undo })
  }

  /** Reverts all steps. An error is logged, and the other steps are still reverted. */
  async undo(deadlineMs: number): Promise<void> {
    const began = performance.now()
    for (let step = this.#steps.pop(); step !== undefined; step = this.#steps.pop()) {
      const { name, undo } = step
      const leftMs = Math.max(Math.round(deadlineMs - (performance.now() - began)), 0)
      try {
        await undo(leftMs)
      } catch (error) {
        this.#logger.error({ error, step: name }, 'A part of the server failed to stop')
      }
    }
  }
}
