/** A list of functions that their owner calls at one point of its work, in the order in which they were added. */
export class Hook<Arguments extends unknown[] = []> {
  readonly #functions: ((...values: Arguments) => void)[] = []

  add(call: (...values: Arguments) => void): void {
    this.#functions.push(call)
  }

  run(...values: Arguments): void {
    for (const call of this.#functions) call(...values)
  }
}
