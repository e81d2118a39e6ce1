/**
 * A read model for tests: the events in the order in which they were applied. An event that is missing,
 * doubled or misplaced shows. Each event is one text, such as '3 faust'.
 */
import type { LogEvent } from '@goethe/core'
import type { ProjectionOptions } from '../src/index.js'

export interface Tally extends AsyncDisposable {
  /** The store and the functions of a projection, as one process has them. */
  projection(version: number, program?: Program): TallyProjection
  /** What queries read now. */
  read(): Promise<string[]>
}

export type TallyProjection = Pick<
  ProjectionOptions<any>,
  'store' | 'version' | 'create' | 'apply' | 'publish'
>

/** The text of an event in a tally. */
export function entryOf(event: LogEvent): string {
  return `${event.sequence} ${event.text()}`
}

/**
 * A program that dies after a number of steps, of which each access to a database has two: before it
 * takes effect, and before the program hears of it. A dead program does nothing more.
 */
export class Program {
  #stepsLeft: number

  constructor(stepsLeft = Infinity) {
    this.#stepsLeft = stepsLeft
  }

  get isDead(): boolean {
    return this.#stepsLeft <= 0
  }

  step(): void {
    this.#stepsLeft--
    if (this.isDead) throw new Error('The program is dead')
  }

  async access<Result>(work: () => Promise<Result>): Promise<Result> {
    this.step()
    const result = await work()
    this.step()
    return result
  }

  accessSync<Result>(work: () => Result): Result {
    this.step()
    const result = work()
    this.step()
    return result
  }
}
